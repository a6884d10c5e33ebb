package io.polarj.server.config;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Decides which settings an instance may have of its own, and which it inherits from the pool. */
@NullMarked
public final class InstanceSettings {
  /** Inheriting these would lead to the default instance's files, stores or ports. */
  private static final List<Setting<?>> NEVER_INHERITED =
      List.of(
          ClientKeys.SECURE_FILE_PRIV,
          ClientKeys.PROXY_PORT,
          ClientKeys.PROXY_REPORT_REPLICAS,
          BackupKeys.BACKUP_TARGET,
          BackupKeys.BACKUP_ARCHIVE,
          BackupKeys.BACKUP_SCHEDULE,
          BackupKeys.BACKUP_KEEP,
          BackupKeys.BACKUP_VERIFY_PERIOD,
          VolumeKeys.STORAGE_MODE);

  /** Any other setting belongs to the pool. None of these is a secret, since records are not. */
  private static final Set<String> OWN =
      Stream.concat(
              Stream.of(
                      DatabaseKeys.SUBJECT,
                      BinlogKeys.SUBJECT,
                      UndoKeys.SUBJECT,
                      LogKeys.SUBJECT,
                      ReplicaKeys.SUBJECT)
                  .flatMap(subject -> subject.settings().stream()),
              Stream.<Setting<?>>of(
                  ClientKeys.INSTANCE_SLEEP_AFTER,
                  ClientKeys.MAX_CONNECTIONS,
                  ClientKeys.MYSQL_VERSION,
                  ClientKeys.PROXY,
                  ClientKeys.PROXY_PRIMARY_WAIT,
                  ClientKeys.PROXY_REPORT_REPLICAS,
                  ClientKeys.PERSISTED_VARIABLES,
                  ClientKeys.LOCAL_INFILE,
                  ClientKeys.SECURE_FILE_PRIV,
                  ClientKeys.AUTHENTICATION,
                  ClientKeys.REQUIRE_SECURE_TRANSPORT,
                  FailoverKeys.FAILOVER_TIMEOUT,
                  FailoverKeys.FAILOVER_READ_WAIT,
                  FailoverKeys.DRAIN_TIMEOUT,
                  BackupKeys.BACKUP_TARGET,
                  BackupKeys.BACKUP_ARCHIVE,
                  BackupKeys.BACKUP_ARCHIVE_INTERVAL,
                  BackupKeys.BACKUP_SCHEDULE,
                  BackupKeys.BACKUP_KEEP,
                  BackupKeys.BACKUP_VERIFY_PERIOD,
                  BackupKeys.BACKUP_REDO_MAX,
                  BackupKeys.COLD_TARGET,
                  BackupKeys.COLD_CACHE_SIZE,
                  VolumeKeys.VOLUME_SIZE,
                  VolumeKeys.VOLUME_SIZE_MAX,
                  ProcessKeys.PROCESS_HEAP))
          .map(Setting::name)
          .collect(Collectors.toUnmodifiableSet());

  private InstanceSettings() {}

  public static boolean isOwn(String key) {
    return OWN.contains(key);
  }

  /** Returns the key as a record spells it. Refuses one that an instance cannot have. */
  public static String requireOwn(String typed) {
    String key = SettingValues.canonical(typed);
    if (isOwn(key)) {
      return key;
    }
    if (isUser(key)) {
      throw new StartException(
          "an instance has no configured users; use CREATE USER in `polarj sql --instance`");
    }
    throw new StartException(
        key
            + (Keys.named(key) == null
                ? " is not a setting; `polarj settings` lists the keys"
                : " belongs to the whole pool; set it in polarj.conf or in the topology"));
  }

  /** The part of an instance's own settings that its clones begin with. */
  public static Map<String, String> passedOn(Map<String, String> own) {
    Map<String, String> passed = new TreeMap<>(own);
    NEVER_INHERITED.forEach(setting -> passed.remove(setting.name()));
    return passed;
  }

  /** An instance's overrides by key. Unlike its settings, these cannot conflict with the pool's. */
  public static Map<String, String> ownTexts(InstanceRecord record) {
    SettingValues values = new SettingValues(merge(List.of(), record));
    return Keys.all().stream()
        .filter(values::isGiven)
        .collect(Collectors.toMap(Setting::name, values::text));
  }

  static List<Assignment> merge(List<Assignment> pool, InstanceRecord record) {
    return Stream.concat(
            pool.stream().filter(each -> inherits(record, SettingValues.canonical(each.key()))),
            record.spec().settings().entrySet().stream()
                .map(own ->
                    new Assignment("instance " + record.name(), own.getKey(), own.getValue(), "")))
        .toList();
  }

  /** A trusted instance has the users and the files of the default one. */
  private static boolean inherits(InstanceRecord record, String key) {
    if (isUser(key) || key.equals(ClientKeys.SECURE_FILE_PRIV.name())) {
      return key.equals("user.root.password") || record.spec().trusted();
    }
    return key.equals(BackupKeys.COLD_TARGET.name())
        ? record.origin().family() == InstanceOrigin.DEFAULT_FAMILY
        : NEVER_INHERITED.stream().noneMatch(setting -> setting.name().equals(key));
  }

  private static boolean isUser(String key) {
    return key.startsWith("user.");
  }
}
