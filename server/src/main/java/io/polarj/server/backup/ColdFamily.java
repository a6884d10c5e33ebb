package io.polarj.server.backup;

import io.polarj.backup.store.ObjectStore;
import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An instance without a parent and its descendants, which a cold store knows as one user.
 *
 * <p>Only the oldest member may prune, because a prune sees the open snapshots of no other member.
 * Volume IDs only rise, so the oldest member changes only when it is purged.
 *
 * @param members their directories, oldest first
 */
@NullMarked
public record ColdFamily(List<Path> members) {
  public static ColdFamily of(Path pool, long family) {
    return new ColdFamily(
        Stream.concat(
                Stream.of(pool).filter(_ -> family == InstanceOrigin.DEFAULT_FAMILY),
                InstanceDirectory.records(pool).stream()
                    .filter(it -> it.origin().family() == family)
                    .sorted(Comparator.comparingLong(InstanceRecord::volume))
                    .map(it -> new InstanceDirectory(pool, it.name()).path()))
            .toList());
  }

  private String oldest() {
    if (members.isEmpty()) {
      throw new StartException(
          "this host does not know the instance yet; retry when it has started");
    }
    return ClusterIdentity.require(members.getFirst()).volume();
  }

  public void requireOldest(String instance) {
    if (!oldest().equals(instance)) {
      throw new StartException(
          "instance %s shares the cold store of %s; run the command for that instance"
              .formatted(instance, oldest()));
    }
  }

  /** Refuses settings with a store that the oldest member would not prune. */
  public void requireCommonStore(String instance, Settings settings) {
    if (!oldest().equals(instance) && !hasStore(members.getFirst(), settings)) {
      throw new StartException(
          "a clone needs the cold.target of its oldest relative, %s; for another store, restore a backup with --include-cold"
              .formatted(oldest()));
    }
  }

  /**
   * Refuses to forget a user of that store while an instance of the pool, in any state, has its ID.
   */
  public static void requireGone(Path pool, String id, Settings settings) {
    for (Path data : InstanceDirectory.databases(pool)) {
      ClusterIdentity user = ClusterIdentity.require(data);
      if (user.asColdUser(data).id().equals(id) && hasStore(data, settings)) {
        throw new StartException(
            "instance %s still uses the cold store as %s; forget only the IDs of purged instances and deleted clusters"
                .formatted(user.volume(), id));
      }
    }
  }

  private static boolean hasStore(Path data, Settings settings) {
    return store(Settings.read(data)).equals(store(settings));
  }

  private static Optional<String> store(Settings settings) {
    return BackupTargets.access(settings).coldTarget().map(ObjectStore::locationOf);
  }
}
