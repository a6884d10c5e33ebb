package io.polarj.server.node;

import io.netty.handler.ssl.SslContext;
import io.polarj.binlog.MysqlBinlogFormat;
import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Member;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.LogKeys;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.ReplicaKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.SqlTls;
import io.polarj.sql.audit.AuditLog;
import io.polarj.sql.exec.ReplicationSource;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.exec.StandbyEndpoint;
import io.polarj.sql.metadata.variable.CacheVariables;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.ServerContext;
import io.polarj.sql.protocol.auth.Accounts;
import io.polarj.sql.session.ProcessInfo;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The SQL state that a node keeps across role changes: accounts, global variables and the process
 * list. Each engine gets its own {@link MySqlServer} and plan cache, so a connection uses one
 * engine for its whole life.
 */
final class SqlFront {
  private final NodeEnvironment node;
  private final SessionRegistry sessions;
  private final GlobalVariables globals = new GlobalVariables();
  private final long startedMillis = SystemClock.INSTANCE.wallMillis();
  private final Accounts accounts;
  private final BinlogSetup binlog;
  private final RetentionSetup retention;
  private final SslContext tls;
  private final SslContext standbyTls;
  private Member primary;
  private volatile long primaryChangedMillis;

  SqlFront(NodeEnvironment node, AuditLog audit) {
    this.node = node;
    sessions = new SessionRegistry(audit);
    Settings settings = node.settings();
    accounts = Accounts.of(settings.users()).sharedWhile(this::sharesPasswords);
    binlog = new BinlogSetup(settings, globals);
    retention = new RetentionSetup(settings, globals);
    tls = SqlTls.forClients(settings);
    standbyTls = SqlTls.forStandbys(settings);
    if (!settings.get(ClientKeys.PERSISTED_VARIABLES)) {
      globals.skipPersisted();
    }
    globals.define("port", (long) node.spec().port());
    globals.define("server_id", node.serverId(node.spec().number()));
    globals.define("server_uuid", node.serverUuid(node.spec().number()));
    defineFacts(settings);
    globals.define(CacheVariables.PRIMARY_POOL.name(), settings.get(DatabaseKeys.BUFFER_POOL_SIZE));
    globals.define(
        CacheVariables.REPLICA_POOL.name(), settings.get(DatabaseKeys.REPLICA_BUFFER_POOL_SIZE));
    globals.define(
        CacheVariables.COLUMN_CACHE.name(), settings.get(DatabaseKeys.COLUMN_CACHE_SIZE));
    globals.define("max_connections", (long) settings.maxConnections());
    globals.define("innodb_lock_wait_timeout", (long) settings.primaryEngine().lockWaitSeconds());
    globals.define(
        "polarj_idle_transaction_timeout",
        settings.get(DatabaseKeys.TRANSACTION_IDLE_TIMEOUT).toSeconds());
    globals.define(
        "default_authentication_plugin", settings.get(ClientKeys.AUTHENTICATION).pluginName());
    globals.define("local_infile", settings.get(ClientKeys.LOCAL_INFILE) ? "ON" : "OFF");
    if (!settings.get(ClientKeys.SECURE_FILE_PRIV).equals("off")) {
      globals.define("secure_file_priv", settings.get(ClientKeys.SECURE_FILE_PRIV));
    }
    globals.define("polarj_read_consistency", settings.get(ReplicaKeys.READ_CONSISTENCY));
    globals.define("polarj_ddl_replica_policy", settings.get(ReplicaKeys.DDL_REPLICA_POLICY));
    globals.define(
        "polarj_ddl_replica_timeout", settings.get(ReplicaKeys.DDL_REPLICA_TIMEOUT).toSeconds());
    globals.define("polarj_purge_replica_policy", settings.get(ReplicaKeys.PURGE_REPLICA_POLICY));
    globals.define(
        "polarj_purge_replica_timeout",
        settings.get(ReplicaKeys.PURGE_REPLICA_TIMEOUT).toSeconds());
    if (settings.get(DatabaseKeys.PARALLEL_DEGREE) > 0) {
      globals.define("polarj_parallel_degree", (long) settings.get(DatabaseKeys.PARALLEL_DEGREE));
    }
    globals.define("slow_query_log", settings.get(LogKeys.SLOW_QUERY_LOG));
    globals.define("long_query_time", settings.get(LogKeys.SLOW_QUERY_TIME).toNanos() / 1e9);
    globals.define(
        "slow_query_log_file",
        node.dataDirectory().resolve("log", node.spec().name() + "-slow.log").toString());
    if (tls != null) {
      globals.define("have_ssl", "YES");
      globals.define("have_openssl", "YES");
    } else if (settings.get(ClientKeys.REQUIRE_SECURE_TRANSPORT)) {
      throw new StartException(
          "require.secure.transport = on would refuse every client, because the cluster has no"
              + " certificate; set tls.generate = always, or tls.certificate and tls.key");
    }
    if (!settings.get(ClientKeys.TLS_CLIENT_CA).isEmpty()) {
      globals.define("ssl_ca", settings.get(ClientKeys.TLS_CLIENT_CA));
    }
    globals.define("require_secure_transport", settings.get(ClientKeys.REQUIRE_SECURE_TRANSPORT));
    if (node.cluster().instance().isConfined()) {
      globals.confine();
    }
  }

  /** A cluster with only trusted instances keeps showing its hashes in the default instance. */
  private boolean sharesPasswords() {
    return !node.cluster().instance().isDefault()
        || !InstanceDirectory.list(node.dataDirectory()).stream()
            .allMatch(it -> it.readUnlessDamaged().filter(own -> own.spec().trusted()).isPresent());
  }

  SessionRegistry sessions() {
    return sessions;
  }

  GlobalVariables globals() {
    return globals;
  }

  /** The read-only variables that describe this node. */
  private void defineFacts(Settings settings) {
    Path data = node.dataDirectory().toAbsolutePath();
    EngineConfig engine = settings.primaryEngine(data);
    Map.of(
            "innodb_buffer_pool_chunk_size", engine.bufferPoolBytes(),
            "innodb_log_buffer_size", (long) engine.logBufferBytes(),
            "innodb_log_file_size", engine.redoFileBytes(),
            "innodb_log_files_in_group",
                Math.ceilDiv(engine.maxCheckpointAgeBytes(), engine.redoFileBytes()),
            "innodb_redo_log_capacity", engine.maxCheckpointAgeBytes(),
            "innodb_max_dirty_pages_pct", (long) engine.dirtyPercent())
        .forEach(globals::define);
    globals.reportVersion(settings.get(ClientKeys.MYSQL_VERSION));
    globals.define("bind_address", settings.get(ClientKeys.MYSQL_HOST));
    globals.define("report_host", node.sqlAddress().host());
    globals.define("datadir", data + "/");
    globals.define("pid_file", data.resolve(DataDirectory.PID_FILE).toString());
    globals.define("tmpdir", settings.spillDirectory(data).toString());
    globals.define("persisted_globals_load", settings.get(ClientKeys.PERSISTED_VARIABLES));
    try {
      globals.define("hostname", Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
    } catch (IOException _) {
      globals.define("hostname", node.sqlAddress().host());
    }
  }

  /** Records the current primary and this node's current port. On the node's loop. */
  void follow(Member next, int port) {
    boolean own = next.name().equals(node.spec().name());
    globals.define("port", (long) (own ? node.spec().primaryPort() : port));
    // A cluster starts with node 0 as its primary.
    if (primary == null ? NodeSpec.numberOf(next.name()) != 0 : !next.equals(primary)) {
      primaryChangedMillis = SystemClock.INSTANCE.wallMillis();
    }
    primary = next;
  }

  /** Creates the server of an engine. See {@link ServerInfo} for the other parameters. */
  MySqlServer serve(
      Engine engine,
      Runnable requireCurrent,
      Supplier<Optional<ReplicationSource>> source,
      StandbyEndpoint standbys,
      Address writesGoTo) {
    if (engine instanceof PrimaryEngine primary) {
      globals.follow(engine.catalog());
      primary.ddl().spillSpace(node.spillSpace());
      primary.jobs().archiver().start();
      primary.jobs().lsmShrinker().start();
      primary.jobs().vectorRetrainer().start();
      binlog.applyTo(primary);
      retention.applyTo(primary);
      primary
          .bounds()
          .purgeHorizon()
          .waitLimit(() -> ReplicationVariables.purgeWaitLimit(globals.values()));
      primary
          .jobs()
          .statisticsRefresher()
          .start(() -> Variables.refreshesStatistics(globals.values()));
    }
    ServerInfo info =
        new ServerInfo() {
          @Override
          public List<ProcessInfo> processes() {
            return sessions.processes();
          }

          @Override
          public String primaryAddress() {
            return writesGoTo.toString();
          }

          @Override
          public StandbyEndpoint standbyEndpoint() {
            return standbys;
          }

          @Override
          public boolean standbysNeedCertificate() {
            return standbyTls != null;
          }

          @Override
          public boolean primaryChangedSince(long millis) {
            return primaryChangedMillis > millis;
          }

          @Override
          public void requireCurrent() {
            requireCurrent.run();
          }

          @Override
          public Optional<ReplicationSource> source() {
            return source.get();
          }
        };
    return new MySqlServer(
        new ServerContext(
            new SessionServices(
                engine,
                globals,
                sessions,
                SystemClock.INSTANCE,
                startedMillis,
                Optional.of(new MysqlBinlogFormat())),
            new SqlEngine(engine, info, node.spillSpace()),
            accounts,
            node.settings().get(ClientKeys.AUTHENTICATION),
            tls,
            standbyTls));
  }

  /** When tls.certificate expires, if it is set. */
  Optional<Instant> certificateExpiry() {
    return SqlTls.expiry(tls);
  }

  /** Marks the report while the node refuses ordinary clients. */
  NodeReport addConnectionLimit(NodeReport report) {
    long limit = globals.values().get(Variables.MAX_CONNECTIONS);
    return sessions.slots().full(limit)
        ? report.with(NodeReport.CONNECTION_LIMIT_REACHED, limit)
        : report;
  }
}
