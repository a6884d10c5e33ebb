package io.polarj.storage.store;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.block.BlockRoom;
import io.polarj.storage.block.BlockTable;
import io.polarj.storage.block.ChunkBlocks;
import io.polarj.storage.block.DirtySectors;
import io.polarj.storage.disk.BufferPool;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.Outcome;
import io.polarj.storage.disk.Superblock;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.SnapshotNameCodec;
import io.polarj.storage.protocol.VolumeLabel;
import io.polarj.storage.raft.InjectedBug;
import io.polarj.storage.wal.Wal;
import io.polarj.storage.wal.WalArea;
import io.polarj.storage.wal.WalEnd;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * An open disk. Opened by {@link DiskOpener}, formatted by {@link DiskFormatter}.
 *
 * <p>After the first I/O error the disk is failed for good: nothing is acknowledged any more, every
 * pending callback gets the error, and whoever watches is told once. A data block that finds no
 * room on the file system that holds the disk is no such error: it waits. One loop only.
 */
public final class Disk {
  final BlockDevice device;
  final EventLoop loop;
  final Superblock superblock;
  final BufferPool buffers = new BufferPool();
  final BlockTable table;
  final DirtySectors dirty;
  final TreeMap<Long, DiskReplica> replicas = new TreeMap<>();
  private final TreeMap<ChunkId, DiskReplica> byChunk = new TreeMap<>();
  private final ChunkBlocks.Shared shared;
  private final LogCache logCache;
  final LogSpace space = new LogSpace();
  private final HostRoom host;
  private final long mostBlocks;
  private final SpaceReturn idle;
  final Set<InjectedBug> planted;
  private final WalArea area;
  private Checkpointer checkpointer;
  private Wal wal;
  private long nextReplica = 1;
  private IOException failure;
  private boolean reclaiming;
  private Consumer<IOException> failureWatcher = error -> {};
  private Runnable checkpointWatcher = () -> {};

  Disk(
      BlockDevice device,
      BlockDevice walDevice,
      EventLoop loop,
      Superblock superblock,
      DiskOptions options) {
    this.device = device;
    this.loop = loop;
    this.planted = options.planted();
    this.superblock = superblock;
    DiskGeometry geometry = superblock.geometry();
    this.host = new HostRoom(device, geometry);
    this.mostBlocks = options.mostBlocks();
    this.table = new BlockTable(geometry, superblock.diskId());
    this.idle = new SpaceReturn(device, loop, geometry, table, options.idleMillis() * 1_000_000L);
    this.dirty =
        new DirtySectors(device, geometry, table, buffers, options.writeBackBytes(), this::fail);
    this.logCache = new LogCache(options.logCacheBytes());
    this.area =
        new WalArea(walDevice, geometry.walOffset(), geometry.walBytes(), superblock.diskId());
    this.shared =
        new ChunkBlocks.Shared(
            device,
            loop,
            buffers,
            geometry,
            table,
            new BlockRoom(loop, table, this::reclaim, () -> failure != null),
            dirty,
            this::sync,
            options.planted());
  }

  public Superblock superblock() {
    return superblock;
  }

  public Collection<DiskReplica> replicas() {
    return byChunk.values();
  }

  /** The chunk's replica on this disk, or null. */
  public DiskReplica replica(ChunkId chunk) {
    return byChunk.get(chunk);
  }

  /** Those that can hold data, used and free ones together. */
  public long totalBlocks() {
    return usedBlocks() + freeBlocks();
  }

  /**
   * Those that can be written: fewer than the table has when the disk's file system runs full, or
   * when the process has no memory for more.
   */
  public long freeBlocks() {
    long most = Math.min(host.blocks(), mostBlocks);
    long free = Math.min(most - usedBlocks(), table.free()) - table.emergencyBlocks();
    return dirty.lacksSpace() ? 0 : Math.max(0, free);
  }

  /** Blocks beyond {@link #freeBlocks} for the small writes that a deletion needs. */
  public int emergencyBlocks() {
    return table.emergencyBlocks();
  }

  private long usedBlocks() {
    return table.blockCount() - table.free();
  }

  /**
   * Looks how full the file system is that holds the disk, tries again what found no room there,
   * and gives back what the disk needs no more. Cheap; call it often.
   */
  public void lookAtHost() {
    host.look(dirty.bytes());
    if (host.limits()) {
      table.reuseFirst();
    }
    dirty.retry();
    shared.room().exhausted(freeBlocks() == 0);
    if (host.sparse()) {
      idle.goOn(dirty.lacksSpace(), freeBlocks() > table.emergencyBlocks());
    }
    shared.room().reclaimIfDue();
  }

  /** Whether discarded blocks wait for a checkpoint. */
  public boolean hasDiscardedBlocks() {
    return table.hasRetired();
  }

  /** Frees discarded blocks, and releases all free ones to the host now. */
  public void releaseSpace(Runnable done) {
    if (!host.sparse() || failure != null || dirty.lacksSpace()) {
      done.run();
    } else if (table.hasRetired() || reclaiming) {
      sync(error -> idle.releaseAll(done));
    } else {
      idle.releaseAll(done);
    }
  }

  /** Why there are no more free blocks. */
  public String scarcity() {
    String left = freeBlocks() + " free blocks are left for what is committed elsewhere";
    if (mostBlocks < Math.min(host.blocks(), table.blockCount())) {
      return "%s: the process has memory for %d GiB of data; give it more heap"
          .formatted(left, mostBlocks * DiskGeometry.BLOCK_BYTES >> 30);
    }
    return host.limits() || dirty.lacksSpace() ? left + ": " + host : left;
  }

  public long dirtyBytes() {
    return dirty.bytes();
  }

  public long walFreeBytes() {
    return wal.free();
  }

  public long walBytes() {
    return wal.capacity();
  }

  public int mostRecordBytes() {
    return wal.mostRecordBytes() - StoreCodec.ENTRY_HEAD_BYTES;
  }

  /** A number that differs between starts. */
  public long session() {
    return wal.session();
  }

  public long checkpoints() {
    return checkpointer.completed();
  }

  /** Null while all is well. */
  public IOException failure() {
    return failure;
  }

  public void onFailure(Consumer<IOException> watcher) {
    failureWatcher = watcher;
  }

  /** Makes a replica; the outcome comes when it is durable. */
  public void create(
      ChunkId chunk,
      long chunkBytes,
      long epoch,
      List<GroupMember> members,
      Outcome<DiskReplica> done) {
    create(chunk, chunkBytes, epoch, members, VolumeLabel.UNKNOWN, 0, done);
  }

  /** Makes a replica that remembers its volume's label and its generation. */
  public void create(
      ChunkId chunk,
      long chunkBytes,
      long epoch,
      List<GroupMember> members,
      VolumeLabel volume,
      long generation,
      Outcome<DiskReplica> done) {
    create(chunk, chunkBytes, epoch, members, volume, generation, null, 0, done);
  }

  /**
   * Makes a replica that begins as what a snapshot of another one shows, whose blocks it reads as
   * long as it has none of its own.
   *
   * @param origin null for a replica that begins empty
   */
  public void create(
      ChunkId chunk,
      long chunkBytes,
      long epoch,
      List<GroupMember> members,
      VolumeLabel volume,
      long generation,
      DiskReplica origin,
      int originSnapshot,
      Outcome<DiskReplica> done) {
    if (byChunk.containsKey(chunk)) {
      throw new IllegalStateException("chunk " + chunk + " exists");
    }
    ReplicaInfo info =
        new ReplicaInfo(
            nextReplica,
            chunk,
            chunkBytes,
            epoch,
            members,
            volume,
            generation,
            origin == null ? 0 : origin.info().number(),
            originSnapshot,
            List.of());
    nextReplica++;
    DiskReplica replica = add(info);
    replica.diskLog().open(wal);
    MessageWriter body = new MessageWriter();
    StoreCodec.put(body, info);
    wal.append(
        RecordType.CREATE,
        info.number(),
        body.toByteArray(),
        new byte[0],
        error -> done.completed(error == null ? replica : null, error));
  }

  /** A chunk whose replica here is a clone of that one's and reads its blocks, or null. */
  public ChunkId cloneOf(ChunkId chunk) {
    long number = byChunk.get(chunk).info().number();
    for (DiskReplica replica : replicas.values()) {
      if (replica.info().origin() == number) {
        return replica.info().chunk();
      }
    }
    return null;
  }

  /**
   * Copies what a clone reads of its parent into blocks of its own; done when it needs the parent
   * no more, whatever happens then. A crash in between loses nothing: it is begun again.
   */
  public void detach(ChunkId chunk, IoCallback done) {
    DiskReplica replica = byChunk.get(chunk);
    replica
        .blocks()
        .ownAll(error -> {
          if (error != null) {
            done.completed(error);
            return;
          }
          sync(synced -> { // before the record, which gives the parent's blocks away
            if (synced != null || byChunk.get(chunk) != replica) {
              done.completed(synced);
              return;
            }
            replica.disownOrigin(); // a checkpoint from here on waits for the record
            wal.append(
                RecordType.DETACH,
                replica.info().number(),
                new byte[0],
                new byte[0],
                last -> {
                  if (last == null && byChunk.get(chunk) == replica) {
                    replica.detached();
                  }
                  done.completed(last);
                });
          });
        });
  }

  /** These are the names of the replica's snapshots from now on; done when that is durable. */
  public void nameSnapshots(ChunkId chunk, List<SnapshotName> names, IoCallback done) {
    DiskReplica replica = byChunk.get(chunk);
    replica.named(names); // at once: a checkpoint stands for every record that was begun before it
    MessageWriter head = new MessageWriter();
    SnapshotNameCodec.put(head, names);
    wal.append(RecordType.NAMES, replica.info().number(), head.toByteArray(), new byte[0], done);
  }

  /** Drops the chunk's replica; its blocks are free once that is durable. */
  public void delete(ChunkId chunk, IoCallback done) {
    DiskReplica replica = byChunk.remove(chunk);
    replicas.remove(replica.info().number());
    replica.diskLog().close();
    wal.append(
        RecordType.DELETE,
        replica.info().number(),
        new byte[0],
        new byte[0],
        error -> {
          if (error == null) {
            replica.blocks().releaseAll();
          }
          done.completed(error);
        });
  }

  /** Makes everything applied so far durable in blocks and table: the next checkpoint's end. */
  public void sync(IoCallback done) {
    checkpointer.request(done);
  }

  /**
   * To be done before {@link #create} of a clone, which reads its parent's blocks at once, after a
   * restart too, when the parent may still be applying its log again. With what the snapshot shows
   * durable in blocks and table, that log changes nothing of it.
   */
  public void syncForClone(IoCallback done) {
    if (planted.contains(InjectedBug.CLONE_BEFORE_DURABLE)) {
      loop.execute(() -> done.completed(null));
    } else {
      sync(done);
    }
  }

  /** Begins a checkpoint when discarded blocks wait for one to be free. Cheap. */
  public void reclaim() {
    if (table.hasRetired() && !reclaiming && failure == null) {
      reclaiming = true;
      sync(error -> reclaiming = false);
    }
  }

  /** Begins a checkpoint when the log has grown enough since the last one. Cheap; call it often. */
  public void checkpointIfDue() {
    checkpointer.startIfDue();
  }

  /** How much clients may still bring into the log; less than nothing when relief is late. */
  public long logRoomBytes() {
    return space.clientRoom();
  }

  /** Whether replicas should trim their logs up to {@link DiskReplica#trimmableForRoom}. */
  public boolean logCrowded() {
    return space.crowded();
  }

  /** Whether retained entries are about to block clients, or block a write of this size. */
  public boolean logPinned(long neededBytes) {
    return space.pinned(neededBytes);
  }

  /** Told after every checkpoint. */
  public void onCheckpoint(Runnable watcher) {
    checkpointWatcher = watcher;
  }

  void checkpointEnded() {
    checkpointWatcher.run();
  }

  /** Begins a checkpoint when the log is filling and can be cut. Cheap. */
  public void relieveLog() {
    checkpointer.relieve();
  }

  /** Stops the disk: nothing more is acknowledged. */
  public void fail(IOException error) {
    if (failure != null) {
      return;
    }
    failure = error;
    loop.reached(StoreProbe.DISK_FAILED);
    if (wal != null) {
      wal.fail(error);
    }
    if (checkpointer != null) {
      checkpointer.fail(error);
    }
    failureWatcher.accept(error);
  }

  // ---- for the opener and the checkpointer

  WalArea area() {
    return area;
  }

  Wal wal() {
    return wal;
  }

  long nextReplica() {
    return nextReplica;
  }

  void nextReplica(long number) {
    nextReplica = number;
  }

  DiskReplica add(ReplicaInfo info) {
    DiskReplica replica =
        new DiskReplica(
            info,
            new DiskLog(info.number(), loop, logCache, space),
            new ChunkBlocks(shared, info.number(), info.chunk(), info.chunkBytes()),
            space);
    if (info.origin() != 0) {
      DiskReplica origin = replicas.get(info.origin());
      if (origin == null) {
        throw new IllegalArgumentException(
            "replica %d is a clone of replica %d, which is not here"
                .formatted(info.number(), info.origin()));
      }
      replica.clonedFrom(origin);
    }
    replicas.put(info.number(), replica);
    byChunk.put(info.chunk(), replica);
    return replica;
  }

  void remove(long number) {
    DiskReplica replica = replicas.remove(number);
    if (replica != null) {
      byChunk.remove(replica.info().chunk());
      replica.blocks().releaseAll();
    }
  }

  void opened(WalEnd end, long tail, long generation) {
    wal = new Wal(area, loop, buffers, end, tail, this::fail);
    if (planted.contains(InjectedBug.LOG_BEFORE_FLUSH)) {
      wal.confirmUnflushed();
    }
    space.open(wal);
    for (DiskReplica replica : replicas.values()) {
      replica.diskLog().open(wal);
    }
    checkpointer = new Checkpointer(this, generation);
    lookAtHost();
  }

  List<CheckpointImage.ReplicaState> states() {
    List<CheckpointImage.ReplicaState> states = new ArrayList<>(replicas.size());
    for (DiskReplica replica : replicas.values()) {
      DiskLog log = replica.diskLog();
      states.add(
          new CheckpointImage.ReplicaState(
              replica.info(), log.hardState(), log.snapshot(), log.applied()));
    }
    return states;
  }
}
