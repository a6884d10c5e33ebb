package io.polarj.server.instance;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The volumes of branches for which PolarCtrl has no record: all of them below format level 0.6,
 * and later those whose host was lost before it could import them.
 */
@NullMarked
record LocalBranches(InstanceAdmin admin) {
  InstanceRecord create(String name, InstanceSpec spec) {
    InstanceOrigin origin =
        InstanceOrigin.cloneOf(ClusterIdentity.VOLUME, 0, InstanceOrigin.DEFAULT_FAMILY);
    InstanceRecord record =
        InstanceRecord.of(name, InstanceCreation.newId(), origin, spec)
            .next(InstanceState.CREATING);
    try (VolumeAdmin volumes = new VolumeAdmin(admin.data())) {
      if (volumes.hasVolume(name) || !admin.directory(name).replace(Optional.empty(), record)) {
        throw new StartException("volume " + name + " already exists; choose another name");
      }
      int snapshot = 0;
      try {
        snapshot = volumes.takeSnapshot(name).number();
        admin.directory(name).write(record.withStorage(origin.withSnapshot(snapshot), 0));
        volumes.cloneSnapshot(snapshot, name);
        volumes.degradation().ifPresent(System.err::println);
        new InstanceCreation(admin).fill(record, InstanceCreation.CLONE);
      } catch (RuntimeException e) {
        // Another host may have taken the name first, and must keep its volume.
        int own = snapshot;
        throw InstanceCreation.undone(e, () -> remove(volumes, name, volumes.hasClone(own), own));
      }
    }
    return admin.apply(record, now -> now.next(InstanceState.RUNNING));
  }

  /** The names of such branches on other hosts. Only its name shows what a detached one is. */
  List<String> elsewhere() {
    List<String> known = admin.all().stream().map(InstanceRecord::name).toList();
    try (VolumeAdmin volumes = new VolumeAdmin(admin.data())) {
      return Stream.concat(
              origins(volumes).map(SnapshotView::name),
              admin.cluster().hosts().queryOthers(volumes::volumeNames).stream())
          .distinct()
          .filter(name ->
              name.startsWith(Instance.BRANCH_PREFIX)
                  && InstanceDirectory.isValid(name)
                  && !known.contains(name))
          .toList();
    }
  }

  /** A branch's volume has the name of its snapshot's label. */
  private static Stream<SnapshotView> origins(VolumeAdmin volumes) {
    return volumes.snapshots().stream().filter(it -> it.clones().contains("'" + it.name() + "'"));
  }

  /** {@code record} is empty for the branch of another host. */
  void delete(String name, Optional<InstanceRecord> record) {
    try (VolumeAdmin volumes = new VolumeAdmin(admin.data())) {
      List<String> clones = volumes.clonesOf(name);
      if (!clones.isEmpty()) {
        throw new StartException(
            "%s has the clones %s; detach or delete them first"
                .formatted(name, String.join(", ", clones)));
      }
      record
          .filter(it -> it.state().hasDatabase())
          .ifPresent(it -> admin.change(it, now -> now.next(InstanceState.DELETED)));
      int snapshot =
          origins(volumes)
              .filter(it -> it.name().equals(name))
              .map(SnapshotView::number)
              .findAny()
              .or(() -> record.map(it -> it.origin().snapshot()))
              .orElse(0);
      remove(volumes, name, true, snapshot);
    }
  }

  /** Removes the directory last, so that an interrupted deletion can be repeated. */
  private void remove(VolumeAdmin volumes, String name, boolean withVolume, int snapshot) {
    if (withVolume) {
      volumes.deleteVolume(name);
    }
    // An operator can give another snapshot the same label, so the label alone is the last resort.
    volumes.deleteSnapshotsIf(
        it -> it.name().equals(name) && (it.number() == snapshot || (snapshot == 0 && withVolume)));
    admin.directory(name).delete();
  }
}
