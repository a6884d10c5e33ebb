package io.polarj.server.backup;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.repository.Repository;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.nio.file.Path;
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
    for (Path other : InstanceDirectory.databases(pool)) {
      if (!other.equals(data) && uses(other, location)) {
        throw new StartException(
            "%s is a backup target of instance %s; give each instance its own, and select one with --instance"
                .formatted(location, ClusterIdentity.require(other).volume()));
      }
    }
  }

  /** This host's record of what has been written to the target. */
  public static ClusterRecord recordOf(Path pool, String location) {
    return new ClusterRecord(
        InstanceDirectory.databases(pool).stream()
            .filter(data -> uses(data, location))
            .findFirst()
            .orElse(pool));
  }

  private static boolean uses(Path data, String location) {
    return new ClusterRecord(data).mentions(location)
        || BackupTargets.configuredLocations(Settings.read(data)).contains(location);
  }
}
