package io.polarj.polarctrl.state;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.state.volume.InstanceTable;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.state.volume.VolumeTable;
import io.polarj.polarctrl.store.SnapshotState;
import io.polarj.polarctrl.view.SnapshotView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Allocates and purges the volumes of instances. A record exists before its snapshot and its
 * volume, and outlives both. Each step follows from the stored state, so a crash leaks neither.
 */
@NullMarked
final class InstanceVolumes {
  /** A retention counts running time, which no step of a clock shortens. It is saved this often. */
  private static final int AGE_STEP_MINUTES = 10;

  private static final long AGE_STEP_NANOS = AGE_STEP_MINUTES * 60_000_000_000L;

  private final InstanceTable table;
  private final VolumeTable volumes;
  private final Operator operator;
  private final VolumeDeletion deletion;

  /** When this PolarCtrl first saw the current revision of each deleted instance. */
  private final Map<InstanceRecord, Long> seenNanos = new HashMap<>();

  InstanceVolumes(
      InstanceTable table, VolumeTable volumes, Operator operator, VolumeDeletion deletion) {
    this.table = table;
    this.volumes = volumes;
    this.operator = operator;
    this.deletion = deletion;
  }

  void tick(long nowNanos) {
    List<InstanceRecord> records = table.all();
    seenNanos.keySet().retainAll(records);
    for (InstanceRecord record : records) {
      try {
        switch (record.state()) {
          case ALLOCATING -> allocate(record);
          case DELETED -> age(record, nowNanos);
          case PURGING -> purge(record, nowNanos);
          case CREATING, RUNNING, QUIESCING, SLEEPING, STOPPED -> {}
        }
      } catch (RefusedException e) {
        InstanceRecord current = table.named(record.name()).orElseThrow();
        // ALREADY_EXISTS means that another operation must end first.
        if (e.status() != CtrlStatus.ALREADY_EXISTS
            && !current.answeredBy(InstanceRecord.STORAGE)) {
          table.save(
              current.withOutcome(
                  InstanceRecord.STORAGE,
                  new InstanceRecord.Outcome(
                      current.generation(), String.valueOf(e.getMessage()))));
        }
      }
    }
  }

  /** The record reserves the name, so a volume of that name is its own. */
  private void allocate(InstanceRecord record) {
    InstanceOrigin origin = record.origin();
    Volume volume = volumes.find(record.name());
    if (volume != null) {
      if (volume.info().complete()) {
        table.save(record.withStorage(origin, volume.info().id()).next(InstanceState.CREATING));
      }
    } else if (origin.isClone()) {
      cloneParent(record);
    } else {
      operator.beginVolume(record.name(), origin.sizeBytes(), origin.chunkBytes(), origin.copies());
    }
  }

  private void cloneParent(InstanceRecord record) {
    InstanceOrigin origin = record.origin();
    Volume parent = volumes.find(origin.parentVolume());
    if (parent == null) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND, "volume " + origin.parent() + " was deleted");
    }
    Optional<SnapshotView> snapshot = snapshotOf(record);
    if (snapshot.isEmpty() && parent.info().complete()) {
      int number = parent.info().snapshot() + 1;
      if (number != origin.snapshot()) {
        table.save(record.withStorage(origin.withSnapshot(number), 0));
      }
      operator.createSnapshot(origin.parent(), record.name());
    } else if (snapshot.filter(it -> it.state().equals(SnapshotState.READY.name())).isPresent()) {
      operator.beginClone(origin.parent(), origin.snapshot(), record.name());
    }
  }

  /** Another snapshot may have taken the recorded number first, so the label must match too. */
  private Optional<SnapshotView> snapshotOf(InstanceRecord record) {
    Volume parent = volumes.find(record.origin().parentVolume());
    return parent == null
        ? Optional.empty()
        : operator.snapshots(parent.info().name()).stream()
            .filter(
                it -> it.number() == record.origin().snapshot() && it.name().equals(record.name()))
            .findAny();
  }

  private void age(InstanceRecord record, long nowNanos) {
    if (record.deletedMinutes() >= InstanceRecord.RETENTION_MINUTES) {
      requireNoChildren(record);
      table.save(record.next(InstanceState.PURGING));
    } else if (nowNanos - seenNanos.computeIfAbsent(record, _ -> nowNanos) >= AGE_STEP_NANOS) {
      table.save(record.withDeletedMinutes(record.deletedMinutes() + AGE_STEP_MINUTES));
    }
  }

  private void purge(InstanceRecord record, long nowNanos) {
    Volume volume = volumes.find(record.name());
    if (volume != null) {
      deletion.delete(volume, true, nowNanos);
    }
    snapshotOf(record)
        .filter(snapshot -> snapshot.clones().isEmpty())
        .ifPresent(snapshot -> operator.deleteSnapshot(snapshot.volume(), snapshot.number()));
    table.remove(record);
  }

  /** Refuses while a volume reads a snapshot of the instance, or is about to. */
  void requireNoChildren(InstanceRecord record) {
    List<String> children =
        Stream.concat(
                volumes.infos().stream()
                    .filter(volume -> volume.parent() == record.volume())
                    .map(VolumeInfo::name),
                table.all().stream()
                    .filter(other ->
                        other.state() == InstanceState.ALLOCATING
                            && other.origin().parentVolume() == record.volume())
                    .map(InstanceRecord::name))
            .distinct()
            .toList();
    if (record.volume() != 0 && !children.isEmpty()) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "instance %s has clones that need it; purge them, or run `polarj ctl volume detach` for each: %s"
              .formatted(record.name(), String.join(", ", children)));
    }
  }
}
