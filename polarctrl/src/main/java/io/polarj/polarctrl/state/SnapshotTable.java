package io.polarj.polarctrl.state;

import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ChangeSnapshots.Action;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.FenceEpoch;
import io.polarj.storage.protocol.RestoreCount;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.protocol.StorageMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of the volumes. What is intended is stored, together with the volume's new snapshot
 * number, before any chunk hears of it: so nobody who asks here can know a lower number than a
 * chunk has begun. Then every chunk is told until all have done it, also after a restart. One thing
 * at a time is done to a volume's snapshots.
 *
 * <p>A restore begins when every chunk has an epoch that nobody is told of before its end. A write
 * that came in between would not only be lost: if its sender knew the restore's number, the chunk
 * would take that for begun, and keep what it has. So nobody hears of the number before, either.
 */
final class SnapshotTable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotTable.class);
  private static final int MOST_NAME = 200;
  private static final int MOST_SNAPSHOTS = 200;

  private final VolumeTable volumes;
  private final ReportTable reports;
  private final ControlCalls calls;
  private final CtrlStore store;
  private final TreeMap<Long, TreeMap<Integer, StoredSnapshot>> snapshots = new TreeMap<>();
  private final TreeMap<Long, Work> works = new TreeMap<>();

  /** What is being done to one volume. */
  private static final class Work {
    final StoredSnapshot snapshot;
    final List<ControlCalls.Call> calls = new ArrayList<>();
    int chunks;
    int left;

    /** Of a restore: chunks that may still be written. */
    int unfenced;

    /** Whether the chunks were told what to do to the snapshot. */
    boolean told;

    Work(StoredSnapshot snapshot) {
      this.snapshot = snapshot;
    }
  }

  SnapshotTable(VolumeTable volumes, ReportTable reports, ControlCalls calls, CtrlStore store) {
    this.volumes = volumes;
    this.reports = reports;
    this.calls = calls;
    this.store = store;
  }

  void restore(List<StoredSnapshot> stored, long nowNanos) {
    for (StoredSnapshot snapshot : stored) {
      of(snapshot.volume()).put(snapshot.number(), snapshot);
      if (snapshot.state() != SnapshotState.READY) {
        begin(snapshot, nowNanos);
      }
    }
  }

  /** Takes in snapshots that are in the store already. */
  void add(StoredSnapshot snapshot, long nowNanos) {
    restore(List.of(snapshot), nowNanos);
  }

  /** The volume is gone, and its snapshots with it. */
  void deleted(long volume) {
    snapshots.remove(volume);
    Work work = works.remove(volume);
    if (work != null) {
      work.calls.forEach(ControlCalls.Call::cancel);
    }
  }

  List<SnapshotView> list(String name) {
    Volume volume = volume(name);
    return of(volume.info.id()).values().stream().map(one -> view(volume, one)).toList();
  }

  /** Names and times of those among the numbers that are known. */
  List<SnapshotName> names(long volume, List<Integer> numbers) {
    List<SnapshotName> names = new ArrayList<>();
    for (int number : numbers) {
      StoredSnapshot known = of(volume).get(number);
      if (known != null) {
        names.add(new SnapshotName(number, known.name(), known.createdMillis()));
      }
    }
    return names;
  }

  /** Begins to take one; it is there when its state is READY. */
  SnapshotView create(String volumeName, String name, long wallMillis, long nowNanos) {
    Volume volume = free(volumeName);
    if (name.length() > MOST_NAME) {
      throw invalid("a snapshot's name has up to " + MOST_NAME + " characters");
    }
    if (!volume.info.complete() || volume.info.sizeBytes() == 0) {
      throw invalid("volume '" + volumeName + "' is still growing; take its snapshot afterwards");
    }
    if (of(volume.info.id()).size() >= MOST_SNAPSHOTS) {
      throw invalid(
          "volume '%s' has %d snapshots already; delete some"
              .formatted(volumeName, MOST_SNAPSHOTS));
    }
    int number = unused(volume, volume.info.snapshot() + 1);
    StoredSnapshot snapshot =
        new StoredSnapshot(
            volume.info.id(),
            number,
            name,
            SnapshotState.TAKING,
            volume.info.sizeBytes(),
            wallMillis,
            0);
    save(volume, volume.withSnapshot(number), snapshot);
    begin(snapshot, nowNanos);
    return view(volume, snapshot);
  }

  /** Begins to forget one; it is gone when it is listed no more. */
  SnapshotView delete(String volumeName, int number, long nowNanos) {
    Volume volume = volume(volumeName);
    StoredSnapshot snapshot = snapshot(volume, number);
    String clones = clones(snapshot);
    if (!clones.isEmpty()) {
      throw invalid(
          "snapshot %d of volume '%s' cannot be deleted: volume %s was cloned from it and reads it"
              .formatted(number, volumeName, clones));
    }
    Work work = works.get(volume.info.id());
    if (work != null && work.snapshot.number() == number) {
      if (work.snapshot.state() == SnapshotState.DELETING) {
        return view(volume, snapshot);
      }
      if (work.snapshot.state() == SnapshotState.TAKING) {
        work.calls.forEach(ControlCalls.Call::cancel);
        works.remove(volume.info.id());
      }
    }
    free(volumeName);
    StoredSnapshot deleting = snapshot.in(SnapshotState.DELETING, 0);
    save(volume, volume.info, deleting);
    begin(deleting, nowNanos);
    return view(volume, deleting);
  }

  /** Begins to make the volume what the snapshot shows; done when it is READY again. */
  SnapshotView restore(String volumeName, int number, long nowNanos) {
    Volume volume = free(volumeName);
    StoredSnapshot snapshot = ready(volume, number);
    if (!volume.info.writer().isEmpty() && nowNanos - volume.leaseEndNanos < 0
        || volume.acquisition != null) {
      throw invalid(
          "volume '%s' is mounted for writing by '%s'; stop it, then restore"
              .formatted(volumeName, volume.info.writer()));
    }
    if (snapshot.sizeBytes() != volume.info.sizeBytes()) {
      throw invalid(
          "volume '%s' has grown since snapshot %d; clone the snapshot instead"
              .formatted(volumeName, number));
    }
    int restore = unused(volume, RestoreCount.next(volume.info.snapshot()));
    StoredSnapshot restoring = snapshot.in(SnapshotState.RESTORING, restore);
    save(volume, volume.withWriter(volume.info.epoch() + 1, ""), restoring);
    begin(restoring, nowNanos);
    return view(volume, restoring);
  }

  /** Whether what the volume holds is being replaced. */
  boolean restoring(long volume) {
    Work work = works.get(volume);
    return work != null && work.snapshot.state() == SnapshotState.RESTORING;
  }

  /** A snapshot that can be cloned. */
  StoredSnapshot ready(Volume volume, int number) {
    StoredSnapshot snapshot = snapshot(volume, number);
    if (snapshot.state() != SnapshotState.READY) {
      throw invalid(
          "snapshot %d of volume '%s' is %s, not READY"
              .formatted(number, volume.info.name(), snapshot.state()));
    }
    return snapshot;
  }

  private static int unused(Volume volume, int number) {
    if (number >= StorageLimits.MAX_SNAPSHOT) {
      throw invalid("volume '" + volume.info.name() + "' has used up its snapshot numbers");
    }
    return number;
  }

  private void save(Volume volume, VolumeInfo info, StoredSnapshot snapshot) {
    store.save(new StoreChange().volume(info).snapshot(snapshot));
    volume.info = info;
    of(info.id()).put(snapshot.number(), snapshot);
  }

  private void begin(StoredSnapshot snapshot, long nowNanos) {
    Volume volume = volumes.find(snapshot.volume());
    Work work = new Work(snapshot);
    works.put(snapshot.volume(), work);
    int chunks = volume.info.chunks();
    if (snapshot.state() != SnapshotState.DELETING) {
      chunks = (int) (snapshot.sizeBytes() / volume.info.chunkBytes());
    }
    work.chunks = chunks;
    work.left = chunks;
    int number = snapshot.number();
    switch (snapshot.state()) {
      case TAKING -> change(work, Action.TAKE, number, nowNanos);
      case DELETING -> change(work, Action.DELETE, number, nowNanos);
      case RESTORING -> fence(volume, work, nowNanos);
      case READY -> throw new IllegalStateException("nothing is to be done to " + snapshot);
    }
  }

  /** Nobody can write from the end of it on; then the chunks are restored. */
  private void fence(Volume volume, Work work, long nowNanos) {
    long epoch = closingEpoch(volume);
    work.unfenced = work.chunks;
    tell(
        work,
        chunk -> id -> new FenceEpoch(id, chunk, epoch),
        done -> {
          work.unfenced--;
          goOn(work, nowNanos);
        },
        nowNanos);
  }

  /** Takes the steps that could not be stored before. */
  void tick(long nowNanos) {
    List.copyOf(works.values()).forEach(work -> goOn(work, nowNanos));
  }

  /** Takes the next step when every chunk has taken the last one. */
  private void goOn(Work work, long nowNanos) {
    if (works.get(work.snapshot.volume()) != work) {
      return;
    }
    if (work.left == 0) {
      end(work);
    } else if (!work.told && work.unfenced == 0) {
      Volume volume = volumes.find(work.snapshot.volume());
      int number = work.snapshot.restoreNumber();
      save(volume, volume.withSnapshot(number), work.snapshot);
      change(work, Action.RESTORE, number, nowNanos);
    }
  }

  /** Above the one that is told, under which a new writer would go for the volume's lock. */
  private static long closingEpoch(Volume volume) {
    return volume.info.epoch() + 1;
  }

  private void change(Work work, Action action, int number, long nowNanos) {
    int snapshot = work.snapshot.number();
    work.told = true;
    tell(
        work,
        chunk -> id -> new ChangeSnapshots(id, chunk, action, snapshot, number),
        done -> {
          if (done.status() == Status.OK) {
            work.left--;
            goOn(work, nowNanos);
          }
        },
        nowNanos);
  }

  private void tell(
      Work work,
      Function<ChunkId, LongFunction<StorageMessage>> messages,
      Consumer<ControlReply> done,
      long nowNanos) {
    List<ControlCalls.Call> made = new ArrayList<>();
    for (int index = 0; index < work.chunks; index++) {
      ChunkId chunk = new ChunkId(work.snapshot.volume(), index);
      made.add(call(chunk, messages.apply(chunk), done));
    }
    work.calls.addAll(made);
    made.forEach(call -> calls.start(call, nowNanos));
  }

  private ControlCalls.Call call(
      ChunkId chunk, LongFunction<StorageMessage> message, Consumer<ControlReply> done) {
    return new ControlCalls.Call(
        chunk, () -> volumes.membersKnown(chunk), reports.leaderNode(chunk), message, done);
  }

  private void end(Work work) {
    StoredSnapshot snapshot = work.snapshot;
    if (snapshot.state() == SnapshotState.DELETING) {
      store.save(new StoreChange().removed(snapshot));
      of(snapshot.volume()).remove(snapshot.number());
    } else {
      Volume volume = volumes.find(snapshot.volume());
      boolean restored = snapshot.state() == SnapshotState.RESTORING;
      VolumeInfo info = restored ? volume.withWriter(closingEpoch(volume), "") : volume.info;
      save(volume, info, snapshot.in(SnapshotState.READY, 0));
    }
    works.remove(snapshot.volume());
    LOG.info(
        "snapshot {} of volume number {}: {} has ended",
        snapshot.number(),
        snapshot.volume(),
        snapshot.state());
  }

  private TreeMap<Integer, StoredSnapshot> of(long volume) {
    return snapshots.computeIfAbsent(volume, id -> new TreeMap<>());
  }

  private Volume volume(String name) {
    Volume volume = volumes.find(name);
    if (volume == null) {
      throw new RefusedException(CtrlStatus.NOT_FOUND, "there is no volume '" + name + "'");
    }
    return volume;
  }

  /** A volume to whose snapshots nothing is being done. */
  private Volume free(String name) {
    Volume volume = volume(name);
    Work work = works.get(volume.info.id());
    if (work != null) {
      throw new RefusedException(
          CtrlStatus.ALREADY_EXISTS,
          "snapshot %d of volume '%s' is %s, %d chunks to go; try again when that has ended"
              .formatted(work.snapshot.number(), name, work.snapshot.state(), work.left));
    }
    return volume;
  }

  private StoredSnapshot snapshot(Volume volume, int number) {
    StoredSnapshot snapshot = of(volume.info.id()).get(number);
    if (snapshot == null) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND,
          "volume '%s' has no snapshot %d; `polarj ctl snapshot list %s` lists them"
              .formatted(volume.info.name(), number, volume.info.name()));
    }
    return snapshot;
  }

  private String clones(StoredSnapshot snapshot) {
    List<String> names = new ArrayList<>();
    for (VolumeInfo info : volumes.infos()) {
      if (info.parent() == snapshot.volume() && info.parentSnapshot() == snapshot.number()) {
        names.add("'" + info.name() + "'");
      }
    }
    return String.join(", ", names);
  }

  private SnapshotView view(Volume volume, StoredSnapshot snapshot) {
    Work work = works.get(snapshot.volume());
    boolean working = work != null && work.snapshot.number() == snapshot.number();
    return new SnapshotView(
        volume.info.name(),
        snapshot.number(),
        snapshot.name(),
        snapshot.state().name(),
        snapshot.sizeBytes(),
        snapshot.createdMillis(),
        working ? work.chunks : 0,
        working ? work.left : 0,
        clones(snapshot));
  }

  private static RefusedException invalid(String message) {
    return new RefusedException(CtrlStatus.INVALID, message);
  }
}
