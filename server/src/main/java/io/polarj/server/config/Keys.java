package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.factor;
import static io.polarj.server.config.ValueType.flag;
import static io.polarj.server.config.ValueType.host;
import static io.polarj.server.config.ValueType.hostOrOff;
import static io.polarj.server.config.ValueType.hosts;
import static io.polarj.server.config.ValueType.inputFile;
import static io.polarj.server.config.ValueType.integer;
import static io.polarj.server.config.ValueType.jdbcUrl;
import static io.polarj.server.config.ValueType.oneOf;
import static io.polarj.server.config.ValueType.size;
import static io.polarj.server.config.ValueType.text;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MILLIS;
import static java.time.temporal.ChronoUnit.SECONDS;

import io.polarj.backup.schedule.Policy;
import io.polarj.backup.schedule.Schedule;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.loop.IdleMode;
import io.polarj.sql.audit.AuditClass;
import io.polarj.sql.audit.AuditLog;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.storage.disk.DiskGeometry;
import java.io.File;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Every setting with its type, default and description. Validation, {@code polarj settings} and the
 * reference in docs/reference/SETTINGS.md derive from these declarations.
 */
public final class Keys {
  private static final Map<String, Setting<?>> ALL = new LinkedHashMap<>();

  // Clients

  public static final Setting<String> MYSQL_HOST =
      declare("mysql.host", host(), "127.0.0.1", "Address that the SQL listeners bind to.");
  public static final Setting<String> MYSQL_ADVERTISED_HOST =
      declare(
          "mysql.advertised.host",
          host(),
          "",
          "Address under which clients reach the SQL listeners. If empty, it is mysql.host.");
  public static final Setting<Integer> MAX_CONNECTIONS =
      declare(
          "max.connections",
          integer(1),
          "512",
          "Maximum number of logged-in clients per database node. One more with CONNECTION_ADMIN may connect.");
  public static final Setting<Boolean> PROXY =
      declare("proxy", flag(), "on", "Whether to run the proxy, which splits reads and writes.");
  public static final Setting<Integer> PROXY_PORT =
      declare(
          "proxy.port",
          integer(0, 65_535),
          "0",
          "Port of the proxy. With 0 it is the primary's port plus 99, or on one host the next free port below that.");
  public static final Setting<Duration> PROXY_PRIMARY_WAIT =
      declare(
          "proxy.primary.wait",
          duration(SECONDS, "1s", "1h"),
          "30s",
          "Time that a command waits in the proxy for a primary before it fails.");
  public static final Setting<Boolean> PERSISTED_VARIABLES =
      declare(
          "persisted.variables",
          flag(),
          "on",
          "Whether a starting node loads the values of SET PERSIST, which override this file.");
  public static final Setting<Boolean> LOCAL_INFILE =
      declare("local.infile", flag(), "on", "Whether clients may send files with LOAD DATA LOCAL.");
  public static final Setting<String> SECURE_FILE_PRIV =
      declare(
          "secure.file.priv",
          ValueType.directoryOrOff(),
          "off",
          "The directory for LOAD DATA without LOCAL, and for SELECT ... INTO OUTFILE.");
  public static final Setting<AuthPlugin> AUTHENTICATION =
      declare(
          "authentication",
          oneOf(AuthPlugin.values(), AuthPlugin::pluginName),
          "mysql_native_password",
          "Authentication plugin that the server proposes to clients.");
  public static final Setting<String> TLS_CERTIFICATE =
      declare(
          "tls.certificate",
          inputFile(),
          "",
          "PEM certificate chain. Together with tls.key it enables TLS for clients.");
  public static final Setting<String> TLS_KEY =
      declare("tls.key", inputFile(), "", "PEM private key of tls.certificate.");
  public static final Setting<Boolean> REQUIRE_SECURE_TRANSPORT =
      declare(
          "require.secure.transport",
          flag(),
          "off",
          "Whether SQL clients must use TLS: the initial value of require_secure_transport.");

  // Database

  public static final Setting<Long> BUFFER_POOL_SIZE =
      declare("buffer.pool.size", size("1M"), "512M", "Page cache of the primary.");
  public static final Setting<Long> REPLICA_BUFFER_POOL_SIZE =
      declare("replica.buffer.pool.size", size("1M"), "256M", "Page cache of each read replica.");
  public static final Setting<Long> REDO_FILE_SIZE =
      declare(
          "redo.file.size",
          size("256K").where(bytes -> bytes % 4096 == 0, "a multiple of 4K"),
          "64M",
          "Size of each redo file. Fixed when the cluster is created.");
  public static final Setting<Long> REDO_AGE_MAX =
      declare(
          "redo.age.max",
          size("1M"),
          "128M",
          "Redo since the last checkpoint at which writers wait. Page flushing targets half of it, and writers slow down from three quarters on. By default buffer.pool.size, limited to 1/16 of volume.size and disk.size, and between 128M and 1G. In log mode 128M.");
  public static final Setting<Long> REDO_PENDING_MEMORY =
      declare(
          "redo.pending.memory",
          size("4M"),
          "160M",
          "Memory outside the heap for the redo since the last checkpoint, on each replica and during recovery. More redo goes to files in spill.directory. By default 5/4 of redo.age.max, between 160M and 1280M.");
  public static final Setting<Long> CHANGE_BUFFER_SIZE =
      declare(
          "change.buffer.size",
          size(),
          "0",
          "Limit on the deferred changes of uncached non-unique secondary index pages. 0 turns the change buffer off.");
  public static final Setting<Duration> LOCK_WAIT_TIMEOUT =
      declare(
          "lock.wait.timeout",
          duration(SECONDS, "1s", "1073741824s")
              .where(wait -> wait.toMillisPart() == 0, "in whole seconds"),
          "50",
          "How long a transaction waits for a row lock: the default of innodb_lock_wait_timeout.");
  public static final Setting<Duration> TRANSACTION_IDLE_TIMEOUT =
      declare(
          "transaction.idle.timeout",
          duration(SECONDS, "0", "31536000s")
              .where(wait -> wait.toMillisPart() == 0, "in whole seconds"),
          "0",
          "How long a client may be idle in a transaction before it is disconnected and rolled back: the default of polarj_idle_transaction_timeout. 0 disables the timeout.");

  public static final Setting<String> SPILL_DIRECTORY =
      declare(
          "spill.directory",
          ValueType.directoryOrEmpty(),
          "",
          "Local directory for the temporary files of queries, DDL and pending redo. If empty, tmp/ in the data directory.");
  public static final Setting<Long> SPILL_LIMIT =
      declare(
          "spill.limit",
          size(),
          "0",
          "Total size of the temporary files of a database node's queries and DDL. 0 means no limit.");
  public static final Setting<Integer> PARALLEL_DEGREE =
      declare(
          "parallel.degree",
          integer(0, 64),
          "0",
          "Threads that one scan may use: the default of polarj_parallel_degree. 0 means one per core, up to 8.");

  public static final Setting<Boolean> BINLOG =
      declare(
          "binlog",
          flag(),
          "off",
          "Keep a binary log for MySQL replicas and change capture. Turning it off removes the log.");
  public static final Setting<Duration> BINLOG_RETENTION =
      declare(
          "binlog.retention",
          duration(SECONDS, "0", "3650d"),
          "7d",
          "How long the binary log keeps a file: the default of binlog_expire_logs_seconds. 0 means no limit.");
  public static final Setting<Long> BINLOG_SIZE_MAX =
      declare(
          "binlog.size.max",
          size().where(bytes -> bytes == 0 || bytes >= 1 << 20, "0 or at least 1M"),
          "0",
          "Size of the binary log above which its oldest files are removed: the default of polarj_binlog_size_max. 0 means a tenth of volume.size.");

  public static final Setting<Duration> RECYCLE_RETENTION =
      declare(
          "recycle.retention",
          duration(SECONDS, "0", "365d"),
          "0",
          "How long the recycle bin keeps dropped and truncated tables: the default of polarj_recycle_retention. 0 turns it off.");
  public static final Setting<Duration> FLASHBACK_WINDOW =
      declare(
          "flashback.window",
          duration(SECONDS, "0", "365d"),
          "0",
          "How far back AS OF and FLASHBACK TABLE reach: the default of polarj_flashback_window. 0 turns them off.");
  public static final Setting<Long> FLASHBACK_SIZE_MAX =
      declare(
          "flashback.size.max",
          size(),
          "0",
          "Size of the history above which the flashback window is shortened: the default of polarj_flashback_size_max. 0 means no limit.");

  public static final Setting<Boolean> SLOW_QUERY_LOG =
      declare(
          "slow.query.log",
          flag(),
          "off",
          "Write slow statements to log/NODE-slow.log: the default of slow_query_log.");
  public static final Setting<Duration> SLOW_QUERY_TIME =
      declare(
          "slow.query.time",
          duration(SECONDS, "0", "365d"),
          "10s",
          "Duration from which a statement is slow: the default of long_query_time.");

  public static final Setting<Set<AuditClass>> AUDIT_LOG =
      declare(
          "audit.log",
          new ValueType<>(
              "off, all, or some of login,account,ddl,query", AuditClass::parse, _ -> false),
          "off",
          "Events that each node writes to its audit log.");
  public static final Setting<String> AUDIT_DIRECTORY =
      declare(
          "audit.directory",
          ValueType.directoryOrEmpty(),
          "",
          "Directory for audit logs, with a subdirectory per cluster. If empty, they are in the subdirectory audit of the data directory.");
  public static final Setting<Long> AUDIT_SIZE_MAX =
      declare("audit.size.max", size("1M"), "1G", "Size of the audit files that each node keeps.");
  public static final Setting<AuditLog.OnFailure> AUDIT_FAILURE =
      declare(
          "audit.failure",
          oneOf(AuditLog.OnFailure.class),
          "drop",
          "While the audit log cannot be written, drop counts the lost records, and refuse fails audited logins and statements.");

  // Failover

  public static final Setting<Boolean> STANDBY_SYNC =
      declare(
          "standby.sync",
          flag(),
          "off",
          "Commits on the source wait until the standby has stored them. Set it on the source for all its standbys, or on one standby.");
  public static final Setting<Long> STANDBY_REDO_MAX =
      declare(
          "standby.redo.max",
          size("1M"),
          "2G",
          "Redo before the checkpoint that a source keeps for a standby, capped at a quarter of the volume. A standby that falls further behind must be reseeded.");
  public static final Setting<String> STANDBY_USER =
      declare(
          "standby.user",
          ValueType.text("a user name"),
          "root",
          "Account on the source that a standby logs in with.");
  public static final Setting<String> STANDBY_PASSWORD =
      declare(
          "standby.password",
          ValueType.text("a password"),
          "",
          "Password of standby.user. If empty, that user's password in this file is used.");
  public static final Setting<String> STANDBY_TLS_CA =
      declare(
          "standby.tls.ca",
          inputFile(),
          "",
          "PEM certificate. If set, a standby uses TLS and verifies its source against it.");
  public static final Setting<Duration> STANDBY_TIMEOUT =
      declare(
          "standby.timeout",
          duration(ChronoUnit.SECONDS, "1s", "300s"),
          "5s",
          "Time without a response after which a standby reconnects to its source.");
  public static final Setting<Duration> FAILOVER_TIMEOUT =
      declare(
          "failover.timeout",
          duration(SECONDS, "0", "1h")
              .where(time -> time.isZero() || time.toSeconds() >= 1, "0 or at least 1s"),
          "3s",
          "Time without any message from the primary before a replica replaces it. 0 disables the timeout; a primary whose process exits is always replaced at once.");
  public static final Setting<Duration> FAILOVER_READ_WAIT =
      declare(
          "failover.read.wait",
          duration(SECONDS, "1s", "1h"),
          "10s",
          "Time that a statement waits for its node to regain a lease before it fails.");
  public static final Setting<Duration> DRAIN_TIMEOUT =
      declare(
          "drain.timeout",
          duration(SECONDS, "0", "1h"),
          "3s",
          "Time that open transactions get to finish during a switchover or when a node or the proxy stops. They are rolled back after it.");

  // Readers on replicas

  public static final Setting<String> READ_CONSISTENCY =
      declare(
          "read.consistency",
          oneOf("auto", "eventual", "session", "strict"),
          "auto",
          "Which commits a read on a replica must see: the default of polarj_read_consistency. auto is strict through the proxy, and eventual on a replica's port or a standby.");
  public static final Setting<Duration> DDL_REPLICA_TIMEOUT =
      declare(
          "ddl.replica.timeout",
          duration(SECONDS, "0s", "31536000s")
              .where(wait -> wait.toMillisPart() == 0, "in whole seconds"),
          "50",
          "How long DDL waits for replica transactions that use its tables: the default of polarj_ddl_replica_timeout.");
  public static final Setting<String> DDL_REPLICA_POLICY =
      declare(
          "ddl.replica.policy",
          oneOf("fail", "preempt"),
          "fail",
          "Whether DDL fails or aborts those transactions at ddl.replica.timeout: the default of polarj_ddl_replica_policy.");
  public static final Setting<String> PURGE_REPLICA_POLICY =
      declare(
          "purge.replica.policy",
          oneOf("hold", "expire"),
          "hold",
          "Whether snapshots on replicas and standbys hold undo purge back indefinitely or expire after purge.replica.timeout: the default of polarj_purge_replica_policy.");
  public static final Setting<Duration> PURGE_REPLICA_TIMEOUT =
      declare(
          "purge.replica.timeout",
          duration(SECONDS, "1s", "31536000s")
              .where(wait -> wait.toMillisPart() == 0, "in whole seconds"),
          "300",
          "How long purge waits for such a snapshot under the policy expire: the default of polarj_purge_replica_timeout.");

  // Backup
  public static final Setting<String> BACKUP_TARGET =
      declare(
          "backup.target",
          backupTarget(),
          "",
          "Default target of the backup and restore commands. If empty, they use backup.archive.");
  public static final Setting<String> COLD_TARGET =
      declare(
          "cold.target",
          backupTarget(),
          "",
          "Directory or s3://BUCKET/PREFIX for the extents of tables with COLD_STORAGE=1. It must be the same on all nodes and standbys. A bucket uses the settings backup.s3.*.");
  public static final Setting<Long> COLD_CACHE_SIZE =
      declare(
          "cold.cache.size",
          size(),
          "1G",
          "Limit on each node's cache of cold extents, in spill.directory.");
  public static final Setting<String> BACKUP_ARCHIVE =
      declare(
          "backup.archive",
          backupTarget(),
          "",
          "Backup target to which the primary archives its redo, for point-in-time restore. If empty, redo is not archived.");
  public static final Setting<Duration> BACKUP_ARCHIVE_INTERVAL =
      declare(
          "backup.archive.interval",
          duration(SECONDS, "100ms", "1h"),
          "1s",
          "Pause between uploads of new redo. Losing the cluster loses the commits since the last upload.");
  public static final Setting<Optional<Schedule>> BACKUP_SCHEDULE =
      declare(
          "backup.schedule",
          ScheduleTypes.schedule(),
          "off",
          "When the primary creates a backup: an interval such as 6h, or times such as 02:00, in UTC unless a zone follows.");
  public static final Setting<Optional<Policy.Keep>> BACKUP_KEEP =
      declare(
          "backup.keep",
          ScheduleTypes.keep(),
          "all",
          "The backups that the schedule keeps: a number such as 7, or days such as 14d.");
  public static final Setting<Optional<Duration>> BACKUP_VERIFY_PERIOD =
      declare(
          "backup.verify.period",
          ScheduleTypes.period(),
          "7d",
          "Pause between the schedule's verifications of the whole target, or off.");
  public static final Setting<Long> BACKUP_REDO_MAX =
      declare(
          "backup.redo.max",
          size("1M"),
          "2G",
          "Unarchived redo that is kept before the checkpoint, capped at a quarter of the volume. A longer backlog leaves a gap in the archive.");
  public static final Setting<String> BACKUP_KEY_FILE =
      declare(
          "backup.key.file",
          inputFile().where(path -> path.isEmpty() || path.startsWith("/"), "absolute"),
          "",
          "Keys for encrypting backups, archived redo and cold data, one per line. New stores and rotations use the first.");
  public static final Setting<String> BACKUP_KEY_COMMAND =
      declare(
          "backup.key.command",
          text("a shell command"),
          "",
          "Prints the keys within 10 s, in place of backup.key.file.");
  public static final Setting<List<String>> BACKUP_PLAIN_TARGETS =
      declare(
          "backup.plain.targets",
          backupTarget().list(),
          "",
          "Backup targets and cold stores that stay unencrypted although a key is set.");
  public static final Setting<String> BACKUP_S3_ENDPOINT =
      declare(
          "backup.s3.endpoint",
          plainText("an http:// or https:// URL"),
          "",
          "Server for s3:// targets. If empty, AWS_ENDPOINT_URL is used.");
  public static final Setting<String> BACKUP_S3_REGION =
      declare(
          "backup.s3.region",
          plainText("a region name"),
          "",
          "Region of the bucket. If empty, AWS_REGION or us-east-1 is used.");
  public static final Setting<String> BACKUP_S3_ACCESS_KEY =
      declare(
          "backup.s3.access.key",
          plainText("an access key ID"),
          "",
          "Access key for s3:// targets. If empty, AWS_ACCESS_KEY_ID is used.");
  public static final Setting<String> BACKUP_S3_SECRET_KEY =
      declare(
          "backup.s3.secret.key",
          text("a secret key"),
          "",
          "Secret of backup.s3.access.key. If both are empty, AWS_SECRET_ACCESS_KEY is used.");
  public static final Setting<String> BACKUP_S3_CREDENTIALS_COMMAND =
      declare(
          "backup.s3.credentials.command",
          text("a shell command"),
          "",
          "Prints temporary credentials in the JSON form of AWS's credential_process. It runs again before they expire.");
  public static final Setting<String> BACKUP_S3_CA =
      declare(
          "backup.s3.ca",
          inputFile(),
          "",
          "PEM file with the CA of the S3 server. If empty, AWS_CA_BUNDLE or the JDK's trust store is used.");

  // Volume and disks

  public static final Setting<Long> VOLUME_SIZE =
      declare(
          "volume.size",
          size("1M"),
          "16G",
          "Initial size of the database's volume, a multiple of chunk.size.");
  public static final Setting<Long> VOLUME_SIZE_MAX =
      declare(
          "volume.size.max",
          size(),
          "128T",
          "Size up to which the volume grows by itself when it is three quarters full. 0 disables growth, and is the default if volume.size is set.");
  public static final Setting<Long> CHUNK_SIZE =
      declare(
          "chunk.size",
          size("1M").where(bytes -> bytes % (1 << 20) == 0, "a multiple of 1M"),
          "1G",
          "Size of a chunk, the unit of replication. Fixed when the cluster is created. The default is 10G if the given volume or disk sizes exceed 2T, and 100G above 20T; volume.size is then rounded up.");
  public static final Setting<StorageMode> STORAGE_MODE =
      declare(
          "storage.mode",
          oneOf(StorageMode.class),
          "polarfs",
          "Whether redo and pages are files on PolarFS, or are kept by log nodes and page servers. Fixed when the cluster is created.");
  public static final Setting<Long> LOG_NODE_SIZE =
      declare(
          "lognode.size",
          size("64M"),
          "512M",
          "Redo that each log node can hold, in log mode. Fixed when the log node is created.");
  public static final Setting<Duration> LOG_NODE_LOSS =
      declare(
          "lognode.loss",
          duration(SECONDS, "1s", "1h"),
          "20",
          "Time without an answer before a log node or a page server is replaced, in log mode.");
  public static final Setting<Integer> STORAGE_COPIES =
      declare(
          "storage.copies",
          integer(3, 7),
          "3",
          "Copies of every chunk. A write needs a majority. Fixed when the cluster is created.");
  public static final Setting<Integer> CHUNKSERVERS =
      declare(
          "chunkservers",
          integer(3, 64),
          "3",
          "Number of ChunkServers, each with one disk; raised to storage.copies. Fixed when the cluster is created.");
  public static final Setting<String> CHUNKSERVER_DOMAIN =
      declare(
          "chunkserver.domain",
          text("rack/host or a host").where(domain -> !domain.isBlank(), "not empty"),
          "host-{node}",
          "Failure domain of a ChunkServer. {node} stands for its number.");
  public static final Setting<Long> DISK_SIZE =
      declare(
          "disk.size",
          size()
              .where(
                  bytes ->
                      bytes == 0 || (bytes >= 64 << 20 && bytes <= DiskGeometry.MAX_DEVICE_BYTES),
                  "0, or at least 64M and at most 128T"),
          "0",
          "Size of a new ChunkServer disk, which is a sparse file. 0 means the size of its file system, between 24G and 16T; other defaults then assume 24G. `polarj disk grow` enlarges existing disks.");
  public static final Setting<Long> DISK_WAL_SIZE =
      declare(
          "disk.wal.size",
          size("8M"),
          "64M",
          "Write-ahead log of each disk, at most half of disk.size. Fixed when the disk is created. By default 1/128 of disk.size, between 64M and 2G.");
  public static final Setting<String> DISK_WAL_DIRECTORY =
      declare(
          "disk.wal.directory",
          text("the path of a directory"),
          "",
          "Directory for separate write-ahead log files. If empty, each log is inside its disk file. Fixed when the disk is created.");
  public static final Setting<DeviceMode> DISK_ENGINE =
      declare(
          "disk.engine",
          oneOf(DeviceMode.class),
          "auto",
          "Disk I/O engine. auto uses io_uring where it is available, and blocking file I/O elsewhere.");
  public static final Setting<Duration> DISK_SLOW =
      declare(
          "disk.slow",
          duration(MILLIS, "0", "2147483647"),
          "500",
          "A disk is reported as slow when half of its requests take longer. 0 disables the check.");
  public static final Setting<Duration> DISK_IDLE =
      declare(
          "disk.idle",
          duration(SECONDS, "0", "1d"),
          "15",
          "Delay before free blocks of a sparse disk are released to the host. 0 disables the release.");
  public static final Setting<Duration> SCRUB_PERIOD =
      declare(
          "scrub.period",
          duration(HOURS)
              .where(period -> period.isZero() || period.toMillis() >= 100, "0 or at least 100ms"),
          "24",
          "Time in which the background scrub verifies every block once. 0 disables it.");
  public static final Setting<Long> SCRUB_RATE =
      declare(
          "scrub.rate",
          size().where(rate -> rate == 0 || rate >= 64 << 10, "0 or at least 64K"),
          "0",
          "Maximum bytes per second that the background scrub reads. 0 means enough for the disk's data in half of scrub.period, and at least 32M.");
  public static final Setting<Long> COPY_RATE =
      declare(
          "copy.rate",
          size().where(rate -> rate == 0 || rate >= 1 << 20, "0 or at least 1M"),
          "64M",
          "Maximum bytes per second that a ChunkServer sends to rebuild replicas. 0 means no limit. By default 64M per TiB of disk.size, between 64M and 512M.");

  // ParallelRaft

  public static final Setting<Duration> RAFT_ELECTION =
      declare(
          "raft.election",
          duration(MILLIS, "100ms", "12d"),
          "400",
          "Election timeout: how long a chunk's followers wait for their leader.");
  public static final Setting<Duration> RAFT_QUIESCE =
      declare(
          "raft.quiesce",
          duration(SECONDS, "0s", "1h"),
          "2",
          "Time without reads and writes after which a chunk's replicas stop their heartbeats. 0 keeps them running.");
  public static final Setting<String> RAFT_ORDER =
      declare(
          "raft.order",
          oneOf("parallel", "strict"),
          "parallel",
          "strict acknowledges, commits and applies entries in log order, as plain Raft does.");
  public static final Setting<Integer> RAFT_LOOK_BEHIND =
      declare(
          "raft.look.behind",
          integer(0, 64),
          "64",
          "Maximum number of earlier entries that an entry may overtake.");
  public static final Setting<String> RAFT_READS =
      declare(
          "raft.reads",
          oneOf("lease", "quorum"),
          "lease",
          "How a leader confirms its leadership before a read: by its lease, or by asking a majority.");
  public static final Setting<Integer> RAFT_CLOCK_DRIFT =
      declare(
          "raft.clock.drift",
          integer(0, 49),
          "5",
          "Maximum difference in clock rate between hosts that leases tolerate, in percent.");

  // PolarCtrl

  public static final Setting<String> CTRL_DATABASE =
      declare(
          "ctrl.database",
          jdbcUrl(),
          "",
          "Database for PolarCtrl's state. If empty, one PolarCtrl uses H2 in the data directory, and several use the built-in store.");
  public static final Setting<String> CTRL_HTTP_HOST =
      declare("ctrl.http.host", hostOrOff(), "127.0.0.1", "Address that the admin API binds to.");
  public static final Setting<List<String>> CTRL_HTTP_NAMES =
      declare(
          "ctrl.http.names",
          hosts(),
          "",
          "Further names under which clients reach the admin API. Other Host headers are refused.");
  public static final Setting<String> CTRL_HTTP_TOKEN =
      declare(
          "ctrl.http.token",
          text("a token")
              .where(
                  token -> token.matches("|[!-~]{8,}"),
                  "at least 8 ASCII characters without spaces"),
          "",
          "If set, every request to the admin port must carry it. The console requires it unless ctrl.http.host is a loopback address.");
  public static final Setting<Duration> CTRL_NODE_LOSS =
      declare(
          "ctrl.node.loss",
          duration(SECONDS),
          "1800",
          "Time without a heartbeat before a ChunkServer is marked LOST and its replicas are rebuilt on other servers. 0 disables the timeout.");
  public static final Setting<Integer> CTRL_MOVES_MAX =
      declare(
          "ctrl.moves.max",
          integer(0),
          "64",
          "Maximum number of chunk replicas that are repaired or moved concurrently.");
  public static final Setting<Integer> CTRL_MOVES_DISK_MAX =
      declare(
          "ctrl.moves.disk.max",
          integer(1),
          "4",
          "Maximum number of replicas with data that are copied to one disk concurrently. If ctrl.moves.max is set, that is the default.");
  public static final Setting<Boolean> CTRL_REBALANCE =
      declare(
          "ctrl.rebalance",
          flag(),
          "on",
          "Move replicas off failing or full disks and out of shared racks, and balance replicas and leaders across nodes.");
  public static final Setting<Boolean> CTRL_REMAKE =
      declare(
          "ctrl.remake",
          flag("majority"),
          "majority",
          "majority rebuilds a replica automatically when it alone differs from all the others.");
  public static final Setting<Boolean> CTRL_SHARED_HOSTS =
      declare("ctrl.shared.hosts", flag(), "off", "Allow two replicas of a chunk on one host.");
  public static final Setting<Double> CTRL_OVERCOMMIT =
      declare(
          "ctrl.overcommit",
          factor(),
          "0",
          "Maximum ratio of provisioned bytes to a disk's size, for new volumes. 0 means no limit.");

  // PolarSwitch

  public static final Setting<String> POLARSWITCH =
      declare(
          "polarswitch",
          oneOf("embedded", "daemon"),
          "embedded",
          "Run PolarSwitch inside each process, or as one daemon per host.");
  public static final Setting<String> POLARSWITCH_SOCKET =
      declare(
          "polarswitch.socket",
          text("a path"),
          "",
          "Socket of the daemon. If empty, it is polarswitch/socket in the data directory.");
  public static final Setting<Integer> POLARSWITCH_RINGS =
      declare(
          "polarswitch.rings",
          integer(0, 16),
          "0",
          "Shared-memory rings per client of the daemon. 0 means one for every four processors.");
  public static final Setting<Long> POLARSWITCH_MEMORY =
      declare(
          "polarswitch.memory",
          size("1M")
              .where(bytes -> bytes <= 1 << 30, "at most 1G")
              .where(bytes -> bytes % 4096 == 0, "a multiple of 4K"),
          "8M",
          "Shared memory for each ring.");
  public static final Setting<Integer> POLARSWITCH_CLIENTS =
      declare(
          "polarswitch.clients",
          integer(1),
          "64",
          "Maximum number of clients of the daemon. Each mount is one client.");

  // Processes and network

  public static final Setting<Long> PROCESS_HEAP =
      declare(
          "process.heap",
          size(),
          "384M",
          "Base heap of each role's process under `up --processes`. Roles that handle data get more.");
  public static final Setting<String> LOOPS =
      declare(
          "loops",
          oneOf("shared", "separate"),
          "shared",
          "Whether the storage roles of an embedded cluster share one event loop thread.");
  public static final Setting<IdleMode> LOOP_IDLE =
      declare(
          "loop.idle",
          oneOf(IdleMode.class),
          "hybrid",
          "How an idle event loop waits. hybrid spins briefly and then sleeps; busy never sleeps.");
  public static final Setting<String> INTERNAL_HOST =
      declare(
          "internal.host",
          host(),
          "127.0.0.1",
          "Address of the connections between roles. Fixed when the cluster is created.");
  public static final Setting<String> SECURITY_DIRECTORY =
      declare(
          "security.directory",
          new ValueType<>("the path of a directory", text -> text, text -> new File(text).exists()),
          "",
          "This host's files from `polarj certs`, which turn on mutual TLS. If empty, the subdirectory security of the data directory is used if it exists.");
  public static final Setting<Transport> NET_TRANSPORT =
      declare(
          "net.transport",
          oneOf(Transport.class),
          "tcp",
          "Transport between roles. It must be the same on all hosts.");
  public static final Setting<Integer> NET_CONNECTIONS =
      declare("net.connections", integer(1, 16), "2", "TCP connections from a node to each peer.");
  public static final Setting<Boolean> NET_HOST_SOCKETS =
      declare(
          "net.host.sockets",
          flag(),
          "on",
          "Use Unix domain sockets instead of TCP between the processes of one host.");

  private Keys() {}

  /** Text from which quotes and a trailing comment are always removed. */
  private static ValueType<String> plainText(String allowed) {
    return new ValueType<>(allowed, text -> text, _ -> false);
  }

  private static ValueType<String> backupTarget() {
    return plainText("a backup target")
        .where(
            target -> target.isEmpty() || target.startsWith("/") || target.startsWith("s3://"),
            "an absolute path or s3://BUCKET/PREFIX");
  }

  private static <T> Setting<T> declare(
      String name, ValueType<T> type, String defaultText, String description) {
    Setting<T> setting = new Setting<>(name, type, defaultText, description);
    ALL.put(name, setting);
    return setting;
  }

  /** Returns the setting of that name, or null. */
  static Setting<?> named(String name) {
    return ALL.get(name);
  }

  public static List<Setting<?>> all() {
    return List.copyOf(ALL.values());
  }
}
