package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.SnapshotState;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoredSnapshot;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of all volumes. An operation is saved, with the volume's new snapshot number,
 * before any chunk receives it. So PolarCtrl never reports a lower number than a chunk has seen.
 * The operation is then sent to every chunk until all have completed it, also across a restart. A
 * volume has one operation at a time.
 *
 * <p>A restore first fences every chunk under an epoch that stays private until the restore ends.
 * Only then is the restore's number published. A write that carried the number earlier would make
 * its chunk treat the restore as applied, and keep its content.
 */
public final class SnapshotTable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotTable.class);
  private static final int MAX_NAME_CHARACTERS = 200;
  private static final int MAX_SNAPSHOTS = 200;

  private final VolumeTable volumes;
  private final ReportTable reports;
  private final ControlCalls calls;
  private final CtrlStore store;
  private final TreeMap<Long, TreeMap<Integer, StoredSnapshot>> snapshots = new TreeMap<>();
  private final TreeMap<Long, Operation> operations = new TreeMap<>();

  /** The operation in progress on one volume. */
  private static final class Operation {
    final StoredSnapshot snapshot;
    final List<ControlCalls.Call> calls = new ArrayList<>();
    int chunks;
    int left;

    /** During a restore, the number of chunks that still accept writes. */
    int unfenced;

    /** Whether the operation has been sent to the chunks. */
    boolean sent;

    Operation(StoredSnapshot snapshot) {
      this.snapshot = snapshot;
    }
  }

  public SnapshotTable(
      VolumeTable volumes, ReportTable reports, ControlCalls calls, CtrlStore store) {
    this.volumes = volumes;
    this.reports = reports;
    this.calls = calls;
    this.store = store;
  }

  public void restore(List<StoredSnapshot> stored, long nowNanos) {
    for (StoredSnapshot snapshot : stored) {
      of(snapshot.volume()).put(snapshot.number(), snapshot);
      if (snapshot.state() != SnapshotState.READY) {
        begin(snapshot, nowNanos);
      }
    }
  }

  /** Adds a snapshot that has already been saved. */
  public void add(StoredSnapshot snapshot, long nowNanos) {
    restore(List.of(snapshot), nowNanos);
  }

  /** Forgets the snapshots of a deleted volume. */
  public void deleted(long volume) {
    snapshots.remove(volume);
    Operation operation = operations.remove(volume);
    if (operation != null) {
      operation.calls.forEach(ControlCalls.Call::cancel);
    }
  }

  public List<SnapshotView> list(String name) {
    Volume volume = volume(name);
    return of(volume.info.id()).values().stream().map(one -> view(volume, one)).toList();
  }

  /** The names and times of the known snapshots among these numbers. */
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

  /** Starts a snapshot. It is complete when its state is READY. */
  public SnapshotView create(String volumeName, String name, long wallMillis, long nowNanos) {
    Volume volume = requireIdle(volumeName);
    if (name.length() > MAX_NAME_CHARACTERS) {
      throw invalid("a snapshot's name has up to " + MAX_NAME_CHARACTERS + " characters");
    }
    if (!volume.info.complete() || volume.info.sizeBytes() == 0) {
      throw invalid("volume '" + volumeName + "' is still growing; take its snapshot afterwards");
    }
    if (of(volume.info.id()).size() >= MAX_SNAPSHOTS) {
      throw invalid(
          "volume '%s' has %d snapshots already; delete some".formatted(volumeName, MAX_SNAPSHOTS));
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

  /** Starts a deletion. It is complete when the snapshot is no longer listed. */
  public SnapshotView delete(String volumeName, int number, long nowNanos) {
    Volume volume = volume(volumeName);
    StoredSnapshot snapshot = snapshot(volume, number);
    String clones = clones(snapshot);
    if (!clones.isEmpty()) {
      throw invalid(
          "snapshot %d of volume '%s' cannot be deleted: volume %s was cloned from it and reads it"
              .formatted(number, volumeName, clones));
    }
    Operation operation = operations.get(volume.info.id());
    if (operation != null && operation.snapshot.number() == number) {
      if (operation.snapshot.state() == SnapshotState.DELETING) {
        return view(volume, snapshot);
      }
      if (operation.snapshot.state() == SnapshotState.TAKING) {
        operation.calls.forEach(ControlCalls.Call::cancel);
        operations.remove(volume.info.id());
      }
    }
    requireIdle(volumeName);
    StoredSnapshot deleting = snapshot.in(SnapshotState.DELETING, 0);
    save(volume, volume.info, deleting);
    begin(deleting, nowNanos);
    return view(volume, deleting);
  }

  /** Starts a restore. It is complete when the snapshot is READY again. */
  public SnapshotView restore(String volumeName, int number, long nowNanos) {
    Volume volume = requireIdle(volumeName);
    StoredSnapshot snapshot = ready(volume, number);
    if (volume.hasWriter(nowNanos)) {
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

  /** Whether the volume is being restored. */
  public boolean restoring(long volume) {
    Operation operation = operations.get(volume);
    return operation != null && operation.snapshot.state() == SnapshotState.RESTORING;
  }

  /** A snapshot that can be cloned. */
  public StoredSnapshot ready(Volume volume, int number) {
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
    Operation operation = new Operation(snapshot);
    operations.put(snapshot.volume(), operation);
    int chunks = volume.info.chunks();
    if (snapshot.state() != SnapshotState.DELETING) {
      chunks = (int) (snapshot.sizeBytes() / volume.info.chunkBytes());
    }
    operation.chunks = chunks;
    operation.left = chunks;
    int number = snapshot.number();
    switch (snapshot.state()) {
      case TAKING -> change(operation, Action.TAKE, number, nowNanos);
      case DELETING -> change(operation, Action.DELETE, number, nowNanos);
      case RESTORING -> fence(volume, operation, nowNanos);
      case READY -> throw new IllegalStateException("no operation is pending for " + snapshot);
    }
  }

  /** Fences all writers, and then restores the chunks. */
  private void fence(Volume volume, Operation operation, long nowNanos) {
    long epoch = closingEpoch(volume);
    operation.unfenced = operation.chunks;
    sendToChunks(
        operation,
        chunk -> id -> new FenceEpoch(id, chunk, epoch),
        done -> {
          operation.unfenced--;
          advance(operation, nowNanos);
        },
        nowNanos);
  }

  /** Retries the steps that could not be saved. */
  public void tick(long nowNanos) {
    List.copyOf(operations.values()).forEach(operation -> advance(operation, nowNanos));
  }

  /** Starts the next step once every chunk has completed the previous one. */
  private void advance(Operation operation, long nowNanos) {
    if (operations.get(operation.snapshot.volume()) != operation) {
      return;
    }
    if (operation.left == 0) {
      end(operation);
    } else if (!operation.sent && operation.unfenced == 0) {
      Volume volume = volumes.find(operation.snapshot.volume());
      int number = operation.snapshot.restoreNumber();
      save(volume, volume.withSnapshot(number), operation.snapshot);
      change(operation, Action.RESTORE, number, nowNanos);
    }
  }

  /**
   * Exceeds the published epoch, under which a new writer would try to acquire the volume's lock.
   */
  private static long closingEpoch(Volume volume) {
    return volume.info.epoch() + 1;
  }

  private void change(Operation operation, Action action, int number, long nowNanos) {
    int snapshot = operation.snapshot.number();
    operation.sent = true;
    sendToChunks(
        operation,
        chunk -> id -> new ChangeSnapshots(id, chunk, action, snapshot, number),
        done -> {
          if (done.status() == Status.OK) {
            operation.left--;
            advance(operation, nowNanos);
          }
        },
        nowNanos);
  }

  private void sendToChunks(
      Operation operation,
      Function<ChunkId, LongFunction<StorageMessage>> messages,
      Consumer<ControlReply> done,
      long nowNanos) {
    List<ControlCalls.Call> started = new ArrayList<>();
    for (int index = 0; index < operation.chunks; index++) {
      ChunkId chunk = new ChunkId(operation.snapshot.volume(), index);
      started.add(call(chunk, messages.apply(chunk), done));
    }
    operation.calls.addAll(started);
    started.forEach(call -> calls.start(call, nowNanos));
  }

  private ControlCalls.Call call(
      ChunkId chunk, LongFunction<StorageMessage> message, Consumer<ControlReply> done) {
    return new ControlCalls.Call(
        chunk, () -> volumes.membersKnown(chunk), reports.leaderNode(chunk), message, done);
  }

  private void end(Operation operation) {
    StoredSnapshot snapshot = operation.snapshot;
    if (snapshot.state() == SnapshotState.DELETING) {
      store.save(new StoreChange().removed(snapshot));
      of(snapshot.volume()).remove(snapshot.number());
    } else {
      Volume volume = volumes.find(snapshot.volume());
      boolean restored = snapshot.state() == SnapshotState.RESTORING;
      VolumeInfo info = restored ? volume.withWriter(closingEpoch(volume), "") : volume.info;
      save(volume, info, snapshot.in(SnapshotState.READY, 0));
    }
    operations.remove(snapshot.volume());
    LOG.info(
        "snapshot {} of volume number {}: {} has ended",
        snapshot.number(),
        snapshot.volume(),
        snapshot.state());
  }

  private SortedMap<Integer, StoredSnapshot> of(long volume) {
    return snapshots.computeIfAbsent(volume, id -> new TreeMap<>());
  }

  private Volume volume(String name) {
    Volume volume = volumes.find(name);
    if (volume == null) {
      throw new RefusedException(CtrlStatus.NOT_FOUND, "there is no volume '" + name + "'");
    }
    return volume;
  }

  /** Returns the volume, or refuses if it has an operation in progress. */
  private Volume requireIdle(String name) {
    Volume volume = volume(name);
    Operation operation = operations.get(volume.info.id());
    if (operation != null) {
      throw new RefusedException(
          CtrlStatus.ALREADY_EXISTS,
          "snapshot %d of volume '%s' is %s, with %d chunks left; retry when that has ended"
              .formatted(
                  operation.snapshot.number(), name, operation.snapshot.state(), operation.left));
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
    Operation operation = operations.get(snapshot.volume());
    boolean working = operation != null && operation.snapshot.number() == snapshot.number();
    return new SnapshotView(
        volume.info.name(),
        snapshot.number(),
        snapshot.name(),
        snapshot.state().name(),
        snapshot.sizeBytes(),
        snapshot.createdMillis(),
        working ? operation.chunks : 0,
        working ? operation.left : 0,
        clones(snapshot));
  }

  private static RefusedException invalid(String message) {
    return new RefusedException(CtrlStatus.INVALID, message);
  }
}
