package io.polarj.server.backup.command;

import io.polarj.backup.BackupWriter;
import io.polarj.backup.cold.ColdMember;
import io.polarj.backup.cold.ColdTarget;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.RepositoryLock;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.mount.ClusterAddress;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.server.admin.SnapshotOwner;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.backup.SourceSettings;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.FileShare;
import io.polarj.server.role.Networks;
import io.polarj.server.role.SnapshotStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;

/** Backs up a running cluster from a temporary snapshot. */
public final class SnapshotBackup {
  private static final String LABEL = SnapshotView.TEMPORARY + "backup ";

  /** The time that a backup gets between taking its snapshot and locking the target. */
  private static final long LOCKING_MILLIS = 300_000;

  private SnapshotBackup() {}

  public static Manifest create(
      Path data, Repository repository, BackupWriter.Options options, Consumer<String> output)
      throws IOException {
    ClusterIdentity cluster = RemoteCtrl.running(data);
    Settings settings = Settings.read(data);
    try (var _ = FileShare.imposeCommonSpace(data, cluster);
        SnapshotOwner owner = new SnapshotOwner(data, cluster.hosts().self().name());
        VolumeAdmin admin = new VolumeAdmin(data)) {
      String label = owner.label(labelPrefix(repository));
      Thread onInterrupt = new Thread(() -> deleteSnapshot(data, label), "backup-cleanup");
      for (SnapshotView other : admin.snapshots()) {
        if (isAbandoned(other, owner, repository)) {
          admin.deleteSnapshots(other.name()::equals);
        } else if (other.name().startsWith(LABEL) && !owner.isLocal(other.name())) {
          output.accept(
              "warning: snapshot %1$d is labelled '%2$s'. If that backup has ended, run `polarj ctl snapshot delete %3$s %1$d`"
                  .formatted(other.number(), other.name(), cluster.volume()));
        }
      }
      Runtime.getRuntime().addShutdownHook(onInterrupt);
      try {
        SnapshotView snapshot = admin.takeSnapshot(label);
        long millis = System.currentTimeMillis();
        output.accept("backing up snapshot " + snapshot.number() + " to " + repository.location());
        try (RemoteVolume volume = mount(cluster, settings, snapshot);
            SnapshotStorage database = new SnapshotStorage(volume.fileSystem(), cluster, settings);
            ColdTarget coldStore = settings.coldTarget().orElse(null)) {
          KnownStores known = knownStores(data, volume.fileSystem(), output);
          Optional<ColdMember> cold =
              Optional.ofNullable(coldStore)
                  .map(store -> new ColdMember(store, cluster.asColdUser(data), known));
          BackupWriter.Options checked = options.withLostWrites(admin.mayHaveLostWrites());
          return new BackupWriter(repository, database.storage(), known, cold, checked, output)
              .write(millis, SourceSettings.of(settings, snapshot.sizeBytes()));
        } catch (PfsException e) {
          if (e.errno() == Errno.ENOENT) { // The snapshot was gone before it could be mounted.
            admin.requireSnapshot(snapshot.number());
          }
          throw e;
        }
      } catch (IOException | RuntimeException e) {
        if (isSnapshotGone(e)) {
          throw new IOException(
              "the backup's snapshot was deleted, which PolarCtrl does when full disks block writes;"
                  + " check `polarj status`, free space and run the command again",
              e);
        }
        throw e;
      } finally {
        if (onInterrupt.getState() == Thread.State.NEW) {
          Runtime.getRuntime().removeShutdownHook(onInterrupt);
          deleteSnapshot(data, label);
        }
      }
    }
  }

  private static boolean isSnapshotGone(Throwable error) {
    return error != null
        && ((error instanceof PfsException failed && failed.errno() == Errno.ENODEV)
            || isSnapshotGone(error.getCause()));
  }

  private static RemoteVolume mount(
      ClusterIdentity cluster, Settings settings, SnapshotView snapshot) throws IOException {
    return RemoteVolume.snapshot(
        cluster.volume(),
        new ClusterAddress(cluster.clusterId(), cluster.polarCtrl()),
        Networks.separate(cluster, settings)::forNode,
        snapshot.number());
  }

  /** A backup must also work without a primary, on a full volume, and during an upgrade. */
  private static KnownStores knownStores(Path data, FileSystem snapshot, Consumer<String> output)
      throws IOException {
    return new RemoteStores(
        data,
        KnownStores.on(snapshot).all(),
        error -> output.accept("warning: " + error.getMessage() + "; the next backup tries again"));
  }

  static String labelPrefix(Repository repository) {
    return LABEL + "to target " + HexFormat.of().toHexDigits(repository.location().hashCode());
  }

  /** A backup on another host, such as a former primary's, has ended if its target is unlocked. */
  static boolean isAbandoned(SnapshotView snapshot, SnapshotOwner owner, Repository repository)
      throws IOException {
    String label = snapshot.name();
    if (owner.isLocal(label)) {
      return label.startsWith(LABEL) && owner.isAbandoned(label);
    }
    return label.startsWith(labelPrefix(repository))
        && System.currentTimeMillis() - snapshot.createdMillis() > LOCKING_MILLIS
        && repository.exists()
        && !RepositoryLock.isHeld(repository);
  }

  private static void deleteSnapshot(Path data, String label) {
    try (VolumeAdmin admin = new VolumeAdmin(data)) {
      admin.deleteSnapshots(label::equals);
    } catch (StartException e) {
      System.out.println("warning: the snapshot remains until the next backup: " + e.getMessage());
    }
  }
}
