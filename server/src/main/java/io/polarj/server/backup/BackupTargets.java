package io.polarj.server.backup;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.archive.RedoArchiver;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.encryption.MasterKeys;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.server.config.BackupKeys;
import io.polarj.server.config.Setting;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Opens backup targets with the settings {@code backup.*}. */
public final class BackupTargets {
  private static final Duration DEFAULT_RETRY_LIMIT = Duration.ofMinutes(2);

  private BackupTargets() {}

  /** The configured target of the backup commands, or an empty string. */
  public static String defaultTarget(Settings settings) {
    String target = settings.get(BackupKeys.BACKUP_TARGET);
    return target.isEmpty() ? settings.get(BackupKeys.BACKUP_ARCHIVE) : target;
  }

  /** The locations of {@code backup.target} and {@code backup.archive}, where set. */
  public static List<String> configuredLocations(Settings settings) {
    return locations(settings::get);
  }

  static List<String> locations(Function<Setting<String>, String> values) {
    return Stream.of(BackupKeys.BACKUP_TARGET, BackupKeys.BACKUP_ARCHIVE)
        .map(values)
        .filter(target -> !target.isEmpty())
        .map(ObjectStore::locationOf)
        .toList();
  }

  public static ObjectStore open(String target, Settings settings) {
    return open(target, settings, DEFAULT_RETRY_LIMIT);
  }

  /** Refuses a malformed target or an incomplete S3 configuration. Does not access the target. */
  public static ObjectStore open(String target, Settings settings, Duration retryLimit) {

    try {
      return settings.encryption().apply(ObjectStore.open(target, settings.s3(), retryLimit));
    } catch (IllegalArgumentException e) {
      throw new StartException(e.getMessage(), e);
    }
  }

  /**
   * Reports a missing key before a failover makes this host need it. An outage of the key service
   * must not keep the database from starting.
   */
  public static Optional<String> keyWarning(Settings settings) {
    Optional<MasterKeys> keys = settings.encryption().keys();
    try {
      if (keys.isPresent()) {
        var _ = keys.get().ids();
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "backups, archiving and cold tables will fail on this host: " + e.getMessage());
    }
  }

  public static StoreAccess access(Settings settings) {
    return new StoreAccess(
        Optional.of(settings.get(BackupKeys.COLD_TARGET)).filter(target -> !target.isEmpty()),
        location -> open(location, settings));
  }

  /** The target of {@code backup.archive}, if set. */
  public static Optional<ObjectStore> archive(Settings settings) {
    return Optional.of(settings.get(BackupKeys.BACKUP_ARCHIVE))
        .filter(target -> !target.isEmpty())
        .map(target -> open(target, settings));
  }

  /** Refuses the settings of a schedule's target now, before they could fail a promotion. */
  public static void checkScheduled(Settings settings) {
    if (settings.get(BackupKeys.BACKUP_SCHEDULE).isPresent()) {
      open(defaultTarget(settings), settings).close();
    }
  }

  /** Starts archiving if it is configured. Call this while the engine still holds all redo. */
  public static Optional<RedoArchiver> startArchiver(
      PrimaryEngine engine, KnownStores known, Path data, long volumeBytes, Settings settings) {
    long maxHeldBytes = Math.min(settings.get(BackupKeys.BACKUP_REDO_MAX), volumeBytes / 4);
    Duration interval = settings.get(BackupKeys.BACKUP_ARCHIVE_INTERVAL);
    return archive(settings)
        .map(store ->
            RedoArchiver.start(
                engine.redo(),
                engine::clockHistory,
                known,
                new ClusterRecord(data),
                store,
                maxHeldBytes,
                interval));
  }
}
