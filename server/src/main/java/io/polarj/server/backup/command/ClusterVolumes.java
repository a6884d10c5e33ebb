package io.polarj.server.backup.command;

import io.polarj.backup.cold.DatabaseCopy;
import io.polarj.backup.cold.VolumeWalk;
import io.polarj.backup.cold.VolumeWalk.Volume;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.mount.ClusterAddress;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.pfs.volume.Mkfs;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The volumes and snapshots of a running cluster, as {@code polarj cold prune} reads them. The
 * writer of the database's volume reports on its content, so this object must be created before
 * that report is requested. Not thread-safe.
 */
@NullMarked
final class ClusterVolumes implements VolumeWalk.Storage, AutoCloseable {
  private static final int CURRENT = 0;

  private final ClusterAddress address;
  private final Networks networks;
  private final VolumeAdmin admin;
  private final Instance instance;

  /** The volumes of other families of instances, which register in a cold store on their own. */
  private final Set<Long> unrelated;

  private final Map<Integer, String> labels = new HashMap<>();

  /** The epoch of each volume at the start. */
  private final Map<Long, Long> epochs = new HashMap<>();

  ClusterVolumes(Path data, Settings settings) {
    ClusterIdentity cluster = RemoteCtrl.running(data);
    address = new ClusterAddress(cluster.clusterId(), cluster.polarCtrl());
    networks = Networks.separate(cluster, settings);
    instance = cluster.instance();
    unrelated =
        InstanceDirectory.records(InstanceDirectory.poolOf(data)).stream()
            .filter(record -> record.origin().family() != cluster.instance().family())
            .map(InstanceRecord::volume)
            .collect(Collectors.toSet());
    admin = new VolumeAdmin(data);
    try {
      admin.allVolumes().forEach(volume -> epochs.put(volume.id(), volume.epoch()));
    } catch (StartException e) {
      admin.close();
      throw e;
    }
  }

  @Override
  public List<Volume> volumes() {
    return admin.allVolumes().stream()
        .filter(view -> !unrelated.contains(view.id()))
        .filter(view -> instance.isDefault() || !view.name().equals(ClusterIdentity.VOLUME))
        .map(view -> new Volume(view.id(), view.epoch(), view.name()))
        .toList();
  }

  @Override
  public List<Integer> snapshots(Volume volume) {
    List<SnapshotView> snapshots = admin.settledSnapshots(volume.name());
    snapshots.forEach(snapshot -> labels.put(snapshot.number(), snapshot.name()));
    return snapshots.stream().map(SnapshotView::number).toList();
  }

  @Override
  public Optional<DatabaseCopy> inSnapshot(Volume volume, int snapshot) throws IOException {
    String name =
        "snapshot %d (%s) of volume %s".formatted(snapshot, labels.get(snapshot), volume.name());
    return read(name, volume, snapshot, false);
  }

  @Override
  public Optional<DatabaseCopy> inVolume(Volume volume) throws IOException {
    Optional<VolumeView> view = find(volume);
    if (view.isEmpty()) {
      return Optional.empty();
    }
    if (!volume.name().equals(instance.name())) {
      return read("volume " + volume.name(), volume, CURRENT, !view.get().writer().isEmpty());
    }
    // Between two writers, a restore can take the volume back to an older state.
    if (volume.epoch() != epochs.getOrDefault(volume.id(), -1L)) {
      throw new IOException(
          "nothing was deleted, because the database's writer has changed meanwhile; run the command again");
    }
    return Optional.empty();
  }

  private Optional<DatabaseCopy> read(String name, Volume volume, int snapshot, boolean written)
      throws IOException {
    try (RemoteVolume opened =
        RemoteVolume.device(volume.name(), address, networks::forNode, snapshot)) {
      if (!Mkfs.formatted(opened.device())) {
        return Optional.empty();
      }
      FileSystem files = opened.mountDevice();
      if (!files.exists(CheckpointFile.PATH)) {
        return Optional.empty();
      }
      return Optional.of(
          written ? DatabaseCopy.atCheckpoint(name, files) : DatabaseCopy.ofSnapshot(name, files));
    } catch (IOException | EngineException e) {
      if (find(volume).isEmpty()
          || (snapshot != CURRENT && !snapshots(volume).contains(snapshot))) {
        return Optional.empty();
      }
      throw new IOException(
          "nothing was deleted, because %s may hold a database and cannot be read (%s); repair or delete it"
              .formatted(name, e.getMessage()),
          e);
    }
  }

  private Optional<VolumeView> find(Volume volume) {
    return admin.allVolumes().stream().filter(view -> view.id() == volume.id()).findAny();
  }

  @Override
  public void close() {
    admin.close();
  }
}
