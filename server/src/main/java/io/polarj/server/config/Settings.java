package io.polarj.server.config;

import io.polarj.backup.cold.ColdTarget;
import io.polarj.backup.encryption.Encryption;
import io.polarj.backup.encryption.KeySource;
import io.polarj.backup.encryption.MasterKeys;
import io.polarj.backup.store.ObjectStore;
import io.polarj.backup.store.S3Settings;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.lsm.cold.ColdSettings;
import io.polarj.engine.lsm.cold.ColdStore;
import io.polarj.logstore.protocol.Layout;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.polarswitch.ring.DaemonSettings;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.repair.ScrubSettings;
import io.polarj.storage.store.DiskOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The validated settings of a cluster, and the configuration of each component that follows from
 * them. {@link Keys} declares the settings.
 */
public final class Settings {
  /** Temporary files leave this much of the data directory's disk to the ChunkServers. */
  private static final long KEEP_FREE_BYTES = 256 << 20;

  public static final String FILE = "polarj.conf";

  private final SettingValues values;
  private final List<String> warnings;
  private final Encryption encryption;

  /** Empty for settings that were not read from a data directory. */
  private final Optional<Path> dataDirectory;

  private Settings(SettingValues values, List<String> warnings, Optional<Path> dataDirectory) {
    this.dataDirectory = dataDirectory;
    this.values = values;
    this.warnings = Stream.concat(warnings.stream(), scheduleWarnings()).distinct().toList();
    // PolarCtrl rounds the size up to a larger default chunk size.
    long unit = values.isGiven(VolumeKeys.CHUNK_SIZE) ? chunkBytes() : 1L << 30;
    values.require(
        volumeBytes() % unit == 0, VolumeKeys.VOLUME_SIZE, "a multiple of", VolumeKeys.CHUNK_SIZE);
    values.require(
        get(VolumeKeys.VOLUME_SIZE_MAX) == 0 || get(VolumeKeys.VOLUME_SIZE_MAX) >= volumeBytes(),
        VolumeKeys.VOLUME_SIZE_MAX,
        "0 or at least",
        VolumeKeys.VOLUME_SIZE);
    values.require(
        walBytes() <= diskBytes() / 2,
        VolumeKeys.DISK_WAL_SIZE,
        "at most half of",
        VolumeKeys.DISK_SIZE);
    values.require(
        get(ClientKeys.TLS_KEY).isEmpty() == get(ClientKeys.TLS_CERTIFICATE).isEmpty(),
        ClientKeys.TLS_KEY,
        "set together with",
        ClientKeys.TLS_CERTIFICATE);
    checkSchedule();
    encryption =
        new Encryption(
            keySource().map(source -> new MasterKeys(source, SystemClock.INSTANCE)),
            get(BackupKeys.BACKUP_PLAIN_TARGETS).stream().map(ObjectStore::locationOf).toList());
  }

  private Optional<KeySource> keySource() {
    String file = get(BackupKeys.BACKUP_KEY_FILE);
    String command = get(BackupKeys.BACKUP_KEY_COMMAND);
    if (command.isEmpty()) {
      return file.isEmpty() ? Optional.empty() : Optional.of(new KeySource.FromFile(Path.of(file)));
    }
    if (!file.isEmpty()) {
      throw new StartException("set either backup.key.file or backup.key.command, not both");
    }
    return Optional.of(new KeySource.FromCommand(command, KeySource.FromCommand.DEFAULT_LIMIT));
  }

  private void checkSchedule() {
    if (get(BackupKeys.BACKUP_SCHEDULE).isPresent()) {
      boolean hasTarget =
          !(get(BackupKeys.BACKUP_TARGET) + get(BackupKeys.BACKUP_ARCHIVE)).isEmpty();
      values.require(
          hasTarget,
          BackupKeys.BACKUP_SCHEDULE,
          "set together with backup.target or",
          BackupKeys.BACKUP_ARCHIVE);
      values.require(
          adminApi(),
          BackupKeys.BACKUP_SCHEDULE,
          "off without the admin API of",
          CtrlKeys.CTRL_HTTP_HOST);
    }
  }

  private Stream<String> scheduleWarnings() {
    if (get(BackupKeys.BACKUP_SCHEDULE).isEmpty()) {
      return Stream.of(BackupKeys.BACKUP_KEEP, BackupKeys.BACKUP_VERIFY_PERIOD)
          .filter(key -> get(key).isPresent() && !text(key).equals(key.defaultText()))
          .map(key -> key.name() + " has no effect until backup.schedule is set");
    }
    String target = get(BackupKeys.BACKUP_TARGET);
    String archive = get(BackupKeys.BACKUP_ARCHIVE);
    if (target.isEmpty()) {
      return Stream.empty();
    }
    if (archive.isEmpty()) {
      return Stream.of(
          "scheduled backups may read the whole database; to read only the changes, set backup.archive to "
              + target);
    }
    return ObjectStore.locationOf(target).equals(ObjectStore.locationOf(archive))
        ? Stream.empty()
        : Stream.of(
            ("the schedule covers only backup.target, so the redo in %s is never pruned or verified,"
                    + " and cannot be restored without a backup there; unset backup.target")
                .formatted(archive));
  }

  public static Settings defaults() {
    return of(new Properties());
  }

  /**
   * Reads the file in the data directory, and the secrets in its {@link SecurityDirectory}. Without
   * them, every setting has its default. On a host of a multi-host cluster, the topology overrides
   * that file.
   */
  public static Settings read(Path dataDirectory) {
    Optional<InstanceDirectory> instance = InstanceDirectory.at(dataDirectory);
    if (instance.isPresent()) {
      return read(instance.get().pool()).forInstance(instance.get().require());
    }
    return ClusterIdentity.hostName(dataDirectory)
        .map(host ->
            read(dataDirectory, TopologyFile.read(dataDirectory.resolve(TopologyFile.FILE)), host))
        .orElseGet(() -> read(dataDirectory, (local, _) -> local));
  }

  /** The settings of a host under a topology that its directory need not hold yet. */
  public static Settings read(Path dataDirectory, TopologyFile topology, String host) {
    return read(dataDirectory, (local, warnings) -> topology.settings(host, local, warnings));
  }

  /** Turns the assignments of the settings file into the effective ones. */
  private interface Overlay {
    List<Assignment> apply(List<Assignment> local, List<String> warnings) throws IOException;
  }

  private static Settings read(Path dataDirectory, Overlay overlay) {
    Path file = dataDirectory.resolve(FILE);
    try {
      List<Assignment> written = SettingsFile.readIfPresent(file);
      List<Assignment> local = new ArrayList<>(written);
      local.addAll(SettingsFile.readIfPresent(dataDirectory.resolve(ContainerSettings.FILE)));
      List<String> warnings = new ArrayList<>(new SettingValues(local).warnings());
      if (SettingValues.holdPasswords(written)) {
        warnIfReadableByOthers(file, warnings);
      }
      return withSecrets(dataDirectory, overlay.apply(local, warnings), warnings);
    } catch (IOException e) {
      throw new StartException("cannot read the settings in " + file + ": " + e, e);
    }
  }

  static Settings withSecrets(
      Path dataDirectory, List<Assignment> configured, List<String> warnings) throws IOException {
    SettingValues values = new SettingValues(configured);
    Optional<Path> security = SecurityDirectory.locate(dataDirectory, values);
    if (security.isPresent()) {
      warnIfReadableByOthers(security.get().resolve(SecurityDirectory.SECRETS_FILE), warnings);
      values = new SettingValues(SecurityDirectory.merge(security.get(), configured));
    }
    return new Settings(
        new SettingValues(values.assignments(), HostSizes.read(dataDirectory)),
        warnings,
        Optional.of(dataDirectory));
  }

  static void warnIfReadableByOthers(Path file, List<String> warnings) throws IOException {
    if (Files.exists(file) && isReadableByOthers(file)) {
      warnings.add(
          file + " holds passwords and is readable by other users; run: chmod 600 " + file);
    }
  }

  private static boolean isReadableByOthers(Path file) throws IOException {
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
    return mode.contains(PosixFilePermission.GROUP_READ)
        || mode.contains(PosixFilePermission.OTHERS_READ);
  }

  /** The defaults, overridden by these properties. {@code user.NAME.password} adds a user. */
  public static Settings of(Properties properties) {
    SettingValues values = new SettingValues(SettingsFile.assignments("settings", properties, ""));
    return new Settings(values, values.warnings(), Optional.empty());
  }

  /** The same assignments, with these defaults in place of the host's stored ones. */
  public Settings withHostSizes(HostSizes sizes) {
    return new Settings(new SettingValues(values.assignments(), sizes), warnings, dataDirectory);
  }

  public HostSizes hostSizes() {
    return values.hostSizes();
  }

  public boolean isGiven(Setting<?> setting) {
    return values.isGiven(setting);
  }

  /** The settings of an instance, given these of its pool. Only db has the host's sizes. */
  public Settings forInstance(InstanceRecord record) {
    return new Settings(
        new SettingValues(InstanceSettings.merge(values.assignments(), record)),
        List.of(),
        dataDirectory);
  }

  public <T> T get(Setting<T> setting) {
    return values.get(setting);
  }

  /** The value as it was written, without quotes and comment. */
  public String text(Setting<?> setting) {
    return values.text(setting);
  }

  /** Ambiguous values and unsafe permissions of the file, each with its remedy. */
  public List<String> warnings() {
    return warnings;
  }

  private int millis(Setting<Duration> setting) {
    return Math.toIntExact(get(setting).toMillis());
  }

  /** The failure domain that a ChunkServer reports to PolarCtrl. */
  public String failureDomain(int node) {
    return get(VolumeKeys.CHUNKSERVER_DOMAIN).replace("{node}", String.valueOf(node));
  }

  /** The host under which clients reach the SQL ports. */
  public String sqlHost() {
    String advertised = get(ClientKeys.MYSQL_ADVERTISED_HOST);
    return advertised.isEmpty() ? get(ClientKeys.MYSQL_HOST) : advertised;
  }

  /** Where the generated certificate belongs. Empty if another applies, or none is wanted. */
  public Optional<Path> generatedTlsDirectory() {
    boolean wanted =
        get(ClientKeys.TLS_GENERATE) != ClientKeys.TlsGeneration.NEVER
            && get(ClientKeys.TLS_CERTIFICATE).isEmpty()
            && get(ProcessKeys.SECURITY_DIRECTORY).isEmpty();
    return dataDirectory.filter(_ -> wanted).map(data -> data.resolve("tls"));
  }

  /** Whether PolarCtrl has an admin API. */
  public boolean adminApi() {
    return !get(CtrlKeys.CTRL_HTTP_HOST).equals("off");
  }

  /** How PolarCtrl repairs and moves replicas. */
  public MoveSettings moves() {
    MoveSettings defaults = MoveSettings.DEFAULT;
    return new MoveSettings(
        get(CtrlKeys.CTRL_NODE_LOSS).toMillis(),
        get(CtrlKeys.CTRL_MOVES_MAX),
        get(CtrlKeys.CTRL_MOVES_DISK_MAX),
        get(CtrlKeys.CTRL_REBALANCE),
        get(CtrlKeys.CTRL_REMAKE),
        get(CtrlKeys.CTRL_SHARED_HOSTS),
        get(CtrlKeys.CTRL_OVERCOMMIT),
        defaults.reservePercent(),
        defaults.stepRetryMillis(),
        defaults.longestRetryMillis());
  }

  public long volumeBytes() {
    return get(VolumeKeys.VOLUME_SIZE);
  }

  public long chunkBytes() {
    return get(VolumeKeys.CHUNK_SIZE);
  }

  public int chunkServers() {
    return Math.max(get(VolumeKeys.CHUNKSERVERS), copies());
  }

  /** The number of copies of every chunk of a new volume. */
  public int copies() {
    return get(VolumeKeys.STORAGE_COPIES);
  }

  /** The size of a new disk, or its minimum if it follows the file system. */
  public long diskBytes() {
    return ScaledDefaults.diskBytes(values);
  }

  /**
   * Disk space that a new cluster needs at once: each disk's log, and two redo files or the log
   * nodes.
   */
  public long newClusterBytes() {
    return get(VolumeKeys.STORAGE_MODE) == StorageMode.LOG
        ? chunkServers() * walBytes() + Layout.COPIES * get(VolumeKeys.LOG_NODE_SIZE)
        : chunkServers() * (walBytes() + 2 * get(DatabaseKeys.REDO_FILE_SIZE));
  }

  public long walBytes() {
    return get(VolumeKeys.DISK_WAL_SIZE);
  }

  /** Heap of a role's process, without a ChunkServer's block map. */
  public long processHeap() {
    return get(ProcessKeys.PROCESS_HEAP);
  }

  public DeviceMode deviceMode() {
    return get(VolumeKeys.DISK_ENGINE);
  }

  /** Returns a node's separate WAL file, or null if the WAL is on the node's disk. */
  public Path walFile(int node) {
    String directory = get(VolumeKeys.DISK_WAL_DIRECTORY);
    return directory.isEmpty() ? null : Path.of(directory, "chunkserver-" + node + ".wal");
  }

  public DiskOptions diskOptions() {
    return DiskOptions.DEFAULT
        .withSlowMillis(millis(VolumeKeys.DISK_SLOW))
        .withIdleMillis(millis(VolumeKeys.DISK_IDLE));
  }

  /** The consensus settings, which must be the same on all ChunkServers. */
  public RaftSettings raft() {
    boolean strict = get(RaftKeys.RAFT_ORDER).equals("strict");
    boolean lease = get(RaftKeys.RAFT_READS).equals("lease");
    return RaftSettings.DEFAULT
        .withElectionMillis(millis(RaftKeys.RAFT_ELECTION))
        .with(builder -> {
          builder.lookBehind = get(RaftKeys.RAFT_LOOK_BEHIND);
          builder.inOrder = strict;
          // Enough page writes to fill the WAL between two regular checkpoints.
          builder.trimBatch = Math.clamp(walBytes() >> 14, builder.trimBatch, 1 << 15);
          builder.leaseReads = lease;
          builder.clockDriftPercent = get(RaftKeys.RAFT_CLOCK_DRIFT);
        });
  }

  /** The limit on a ChunkServer's outgoing state transfers in bytes per second, or 0 for none. */
  public long copyRate() {
    return get(VolumeKeys.COPY_RATE);
  }

  public ScrubSettings scrub() {
    return new ScrubSettings(get(VolumeKeys.SCRUB_PERIOD).toMillis(), get(VolumeKeys.SCRUB_RATE));
  }

  /** Whether the database processes of a host share a PolarSwitch daemon. */
  public boolean switchDaemon() {
    return get(SwitchKeys.POLARSWITCH).equals("daemon");
  }

  /** Where the host's PolarSwitch daemon listens. */
  public Path switchSocket(Path dataDirectory) {
    String given = get(SwitchKeys.POLARSWITCH_SOCKET);
    return given.isEmpty()
        ? dataDirectory.resolve("polarswitch").resolve("socket")
        : Path.of(given);
  }

  public DaemonSettings switchDaemonSettings() {
    return new DaemonSettings(
        get(SwitchKeys.POLARSWITCH_CLIENTS),
        get(SwitchKeys.POLARSWITCH_RINGS),
        get(SwitchKeys.POLARSWITCH_MEMORY),
        SwitchSettings.DEFAULT);
  }

  public IdleMode idleMode() {
    return get(ProcessKeys.LOOP_IDLE);
  }

  public Transport transport() {
    return get(ProcessKeys.NET_TRANSPORT);
  }

  public boolean sharedLoops() {
    return get(ProcessKeys.LOOPS).equals("shared");
  }

  public int connectionsPerPeer() {
    return get(ProcessKeys.NET_CONNECTIONS);
  }

  public boolean hostSockets() {
    return get(ProcessKeys.NET_HOST_SOCKETS);
  }

  public int maxConnections() {
    return get(ClientKeys.MAX_CONNECTIONS);
  }

  /** For an engine without a data directory, which spills below the system's temporary one. */
  public EngineConfig primaryEngine() {
    return primaryEngine(SpillSpace.inSystemDirectory().directory());
  }

  public EngineConfig replicaEngine() {
    return replicaEngine(SpillSpace.inSystemDirectory().directory());
  }

  public EngineConfig primaryEngine(Path dataDirectory) {
    return engine(DatabaseKeys.BUFFER_POOL_SIZE, dataDirectory);
  }

  public EngineConfig replicaEngine(Path dataDirectory) {
    return engine(DatabaseKeys.REPLICA_BUFFER_POOL_SIZE, dataDirectory);
  }

  private EngineConfig engine(Setting<Long> poolSize, Path dataDirectory) {
    return new EngineConfig(
        get(poolSize),
        get(DatabaseKeys.REDO_FILE_SIZE),
        16 << 20,
        get(DatabaseKeys.REDO_AGE_MAX),
        90,
        Math.toIntExact(get(DatabaseKeys.LOCK_WAIT_TIMEOUT).toSeconds()),
        get(DatabaseKeys.REDO_PENDING_MEMORY),
        spillDirectory(dataDirectory),
        get(DatabaseKeys.CHANGE_BUFFER_SIZE),
        new ColdSettings(
            () -> coldTarget().map(ColdStore.class::cast).orElse(ColdStore.NONE),
            get(BackupKeys.COLD_CACHE_SIZE)),
        get(DatabaseKeys.COLUMN_CACHE_SIZE));
  }

  /** Opens {@code cold.target} without accessing it. */
  public Optional<ColdTarget> coldTarget() {
    return Optional.of(get(BackupKeys.COLD_TARGET))
        .filter(target -> !target.isEmpty())
        .map(target -> ColdTarget.open(target, s3(), encryption));
  }

  public Encryption encryption() {
    return encryption;
  }

  /** Whether the directory's file has only {@code backup.*} and {@code cold.*}. */
  public static boolean configuresOnlyStores(Path dataDirectory) throws IOException {
    return SettingsFile.read(dataDirectory.resolve(FILE)).stream()
        .allMatch(each -> each.key().matches("(?i)(backup|cold)\\..*"));
  }

  /** The access to {@code s3://} targets. */
  public S3Settings s3() {
    return new S3Settings(
        get(BackupKeys.BACKUP_S3_ENDPOINT),
        get(BackupKeys.BACKUP_S3_REGION),
        get(BackupKeys.BACKUP_S3_ACCESS_KEY),
        get(BackupKeys.BACKUP_S3_SECRET_KEY),
        get(BackupKeys.BACKUP_S3_CREDENTIALS_COMMAND),
        get(BackupKeys.BACKUP_S3_ROLE),
        get(BackupKeys.BACKUP_S3_ROLE_ENDPOINT),
        get(BackupKeys.BACKUP_S3_CA),
        get(BackupKeys.BACKUP_S3_PROXY));
  }

  public Path spillDirectory(Path dataDirectory) {
    String directory = get(DatabaseKeys.SPILL_DIRECTORY);
    return directory.isEmpty() ? dataDirectory.resolve("tmp") : Path.of(directory);
  }

  /** The temporary files of one node or proxy. */
  public SpillSpace newSpillSpace(Path dataDirectory) {
    long limit = get(DatabaseKeys.SPILL_LIMIT);
    return new SpillSpace(
        spillDirectory(dataDirectory),
        limit == 0 ? Long.MAX_VALUE : limit,
        get(DatabaseKeys.SPILL_DIRECTORY).isEmpty() ? KEEP_FREE_BYTES : 0);
  }

  /** User names and their passwords. */
  public Map<String, String> users() {
    return values.users();
  }

  /** All settings with their defaults, as a valid settings file. */
  public static String describe() {
    return defaults().listing();
  }

  /** All settings with their descriptions and values. Passwords are left out. */
  public String listing() {
    StringBuilder text = new StringBuilder();
    for (Setting<?> setting : Keys.all()) {
      String value = values.text(setting);
      text.append(comment(setting.description()))
          .append(comment("Allowed: " + setting.type().allowed() + "."))
          .append(
              !value.isEmpty() && SettingValues.isSecret(setting.name(), value)
                  ? "# " + setting.name() + " is set and holds a password."
                  : (setting.name() + " = " + value.replace("\\", "\\\\")).strip())
          .append("\n\n");
    }
    return text
        + comment("A user and its password, which may be empty. The user root always exists.")
        + comment("user.NAME.password = secret");
  }

  /** Comment lines of at most 100 columns. */
  private static String comment(String text) {
    return text.replaceAll("(.{1,98})( |$)", "# $1\n");
  }
}
