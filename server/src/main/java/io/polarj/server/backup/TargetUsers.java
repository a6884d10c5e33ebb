package io.polarj.server.backup;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.repository.Repository;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.InstanceSettings;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the backup targets of instances apart. A target accepts the clones of its database, so
 * their backups would displace the original's, and a restore would return whichever wrote last.
 */
@NullMarked
public final class TargetUsers {
  private TargetUsers() {}

  /** Refuses a target that another instance has configured, or has used from this host. */
  public static void requireExclusive(Path data, Repository target) {
    requireExclusive(InstanceDirectory.poolOf(data), data, target.location());
  }

  /** The same for an instance whose directory need not exist yet. */
  public static void requireExclusive(Path pool, Path data, String location) {
    users(pool, location)
        .forEach((name, other) -> {
          if (!other.equals(data)) {
            throw new StartException(
                "%s is a backup target of instance %s; give each instance its own, and select one with --instance"
                    .formatted(location, name));
          }
        });
  }

  /** This host's record of what has been written to the target. */
  public static ClusterRecord recordOf(Path pool, String location) {
    return new ClusterRecord(users(pool, location).values().stream().findFirst().orElse(pool));
  }

  /**
   * Their directories by name. An instance with invalid settings must not stop another's backup.
   */
  private static Map<String, Path> users(Path pool, String location) {
    Map<String, Path> users = new LinkedHashMap<>();
    if (new ClusterRecord(pool).mentions(location)
        || BackupTargets.configuredLocations(Settings.read(pool)).contains(location)) {
      users.put(ClusterIdentity.VOLUME, pool);
    }
    for (InstanceRecord record : InstanceDirectory.readableRecords(pool)) {
      Path data = new InstanceDirectory(pool, record.name()).path();
      Map<String, String> own = InstanceSettings.ownTexts(record);
      if (new ClusterRecord(data).mentions(location)
          || BackupTargets.locations(key -> own.getOrDefault(key.name(), "")).contains(location)) {
        users.put(record.name(), data);
      }
    }
    return users;
  }
}
