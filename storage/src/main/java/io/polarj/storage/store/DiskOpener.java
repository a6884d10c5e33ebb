package io.polarj.storage.store;

import io.polarj.platform.disk.AlignedBuffers;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.memory.LazyMemory;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.progress.Progress;
import io.polarj.platform.progress.ProgressDisplay;
import io.polarj.storage.disk.DeviceRange;
import io.polarj.storage.disk.DiskFormatException;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.Outcome;
import io.polarj.storage.disk.Superblock;
import io.polarj.storage.disk.SuperblockStore;
import io.polarj.storage.disk.WalHeader;
import io.polarj.storage.protocol.codec.SnapshotNameCodec;
import io.polarj.storage.wal.WalEnd;
import io.polarj.storage.wal.WalRecord;
import io.polarj.storage.wal.WalScanner;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Recovers a disk: reads the superblock, the newest valid checkpoint and the block table, then
 * replays the WAL from the checkpoint's position. It changes no content, so a crash during recovery
 * is harmless. Confined to one event loop.
 */
public final class DiskOpener {

  private final BlockDevice device;
  private final BlockDevice wal;
  private final EventLoop loop;
  private final DiskOptions options;
  private Outcome<Disk> done;
  private Disk disk;
  private CheckpointImage newest;
  private IOException replayError;
  private boolean serves;

  /**
   * Creates an opener.
   *
   * @param wal the separate WAL device, or null if the WAL is on the disk
   */
  public DiskOpener(BlockDevice device, BlockDevice wal, EventLoop loop, DiskOptions options) {
    this.device = device;
    this.wal = wal;
    this.loop = loop;
    this.options = options;
  }

  /** Opens the disk of that node; refuses any other. */
  public void open(long clusterId, int nodeId, Outcome<Disk> outcome) {
    done = outcome;
    serves = true;
    new SuperblockStore(device).open(clusterId, nodeId, this::superblockFound);
  }

  /** Opens the disk of any node, for inspection. */
  public void openAny(Outcome<Disk> outcome) {
    done = outcome;
    new SuperblockStore(device)
        .find((superblock, error) ->
            superblockFound(
                superblock,
                superblock == null && error == null
                    ? new DiskFormatException("no PolarJ superblock")
                    : error));
  }

  private void superblockFound(Superblock superblock, IOException error) {
    if (error != null) {
      done.completed(null, error);
      return;
    }
    if (!superblock.geometry().separateWal()) {
      if (wal != null) {
        done.completed(
            null,
            new DiskFormatException(
                "the disk of node %d has an internal log; start it without a log device"
                    .formatted(superblock.nodeId())));
        return;
      }
      begin(superblock, device);
    } else if (wal == null) {
      done.completed(
          null,
          new DiskFormatException(
              "the disk of node %d (id %x) keeps its log on a separate device; specify that device"
                  .formatted(superblock.nodeId(), superblock.diskId())));
    } else {
      WalHeader.check(
          wal,
          superblock,
          wrong -> {
            if (wrong != null) {
              done.completed(null, wrong);
            } else {
              begin(superblock, wal);
            }
          });
    }
  }

  /** Also preallocates the fixed areas, for disks that were formatted without preallocation. */
  private void begin(Superblock superblock, BlockDevice log) {
    disk = new Disk(device, log, loop, superblock, options);
    if (!serves) {
      readCheckpoint(0);
      return;
    }
    FixedAreas.allocate(
        device,
        wal,
        superblock.geometry(),
        error -> {
          if (error != null) {
            done.completed(null, error);
          } else {
            readCheckpoint(0);
          }
        });
  }

  private void readCheckpoint(int area) {
    DiskGeometry geometry = disk.superblock.geometry();
    if (area == 2) {
      checkpointsRead();
      return;
    }
    long offset = geometry.checkpointArea(area);
    ByteBuffer header = AlignedBuffers.allocate(DiskGeometry.PAGE_BYTES);
    device.read(
        offset,
        header,
        error -> {
          long length =
              error != null
                  ? 0
                  : CheckpointImage.length(
                      header, disk.superblock.diskId(), ImageBuffer.capacity(geometry));
          if (error != null) {
            done.completed(null, error);
          } else if (length == 0) {
            loop.reached(StoreProbe.ONE_CHECKPOINT_ONLY);
            readCheckpoint(area + 1);
          } else {
            readImage(area, length);
          }
        });
  }

  private void readImage(int area, long length) {
    DiskGeometry geometry = disk.superblock.geometry();
    MemorySegment memory = LazyMemory.allocate(Arena.ofAuto(), (length + 4095) / 4096 * 4096);
    ByteBuffer image = memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    DeviceRange.transfer(
        geometry.checkpointRanges(area, 0, image.capacity()),
        image,
        device::read,
        error -> {
          if (error != null) {
            done.completed(null, error);
            return;
          }
          try {
            CheckpointImage found =
                CheckpointImage.decode(image, disk.superblock.diskId(), geometry.tablePages());
            LazyMemory.discard(memory);
            if (found != null && (newest == null || found.generation() > newest.generation())) {
              newest = found;
            }
            readCheckpoint(area + 1);
          } catch (DiskFormatException e) {
            done.completed(null, e);
          }
        });
  }

  private void checkpointsRead() {
    if (newest == null) {
      done.completed(
          null,
          new DiskFormatException("both checkpoints are damaged: replace this disk's replicas"));
      return;
    }
    for (CheckpointImage.ReplicaState state : newest.replicas()) {
      try {
        disk.add(state.info())
            .diskLog()
            .recover(state.hardState(), state.snapshot(), state.applied());
      } catch (IllegalArgumentException e) {
        done.completed(null, new DiskFormatException("checkpoint: " + e.getMessage()));
        return;
      }
    }
    disk.nextReplica(newest.nextReplica());
    new TablePages(disk)
        .read(
            newest.pageVersions(),
            progress("reading the block table", 0),
            error -> {
              if (error != null) {
                done.completed(null, error);
              } else {
                adoptBlocks();
              }
            });
  }

  private void adoptBlocks() {
    for (int block = disk.table.nextUsed(0); block >= 0; block = disk.table.nextUsed(block + 1)) {
      DiskReplica owner = disk.replicas.get(disk.table.owner(block));
      if (owner == null && disk.table.owner(block) < disk.nextReplica()) {
        disk.table.release(block); // its replica was deleted just before the checkpoint
        continue;
      }
      if (owner == null || !owner.blocks().adopt(block)) {
        done.completed(
            null,
            new DiskFormatException(
                "block %d has an invalid owner or position: replica %d at %d"
                    .formatted(block, disk.table.owner(block), disk.table.logical(block))));
        return;
      }
    }
    WalEnd from = new WalEnd(newest.replayFrom(), newest.session(), 0, 0, newest.generation());
    // The end of the log is unknown until the scan reaches it.
    Progress progress = progress("replaying the WAL, which may end sooner", disk.area().bytes());
    WalScanner.scan(
        disk.area(),
        disk.buffers,
        from,
        record -> {
          replay(record);
          progress.advance(record.place().record() - from.position() - progress.doneBytes());
        },
        this::scanned);
  }

  private Progress progress(String step, long bytes) {
    String label = "disk " + disk.superblock.nodeId() + ": " + step;
    return new Progress(label, bytes, ProgressDisplay.log(), loop.clock());
  }

  private void replay(WalRecord record) {
    if (replayError != null) {
      return;
    }
    if (record.body() == null) {
      loop.reached(StoreProbe.RECORD_WITHOUT_BODY);
    }
    boolean after = record.place().record() >= newest.stateAt();
    try {
      if (record.type() == RecordType.CREATE) {
        if (after) {
          ReplicaInfo info = StoreCodec.replicaInfo(new MessageReader(record.head()));
          disk.add(info);
          disk.nextReplica(Math.max(disk.nextReplica(), info.number() + 1));
        }
      } else if (record.type() == RecordType.DETACH) {
        DiskReplica clone = disk.replicas.get(record.owner());
        if (clone != null && clone.origin().present()) {
          clone.detached();
        }
      } else if (record.type() == RecordType.NAMES) {
        DiskReplica replica = disk.replicas.get(record.owner());
        if (replica != null && after) {
          replica.named(SnapshotNameCodec.names(new MessageReader(record.head())));
        }
      } else if (record.type() == RecordType.DELETE) {
        disk.remove(record.owner());
      } else {
        DiskReplica replica = disk.replicas.get(record.owner());
        if (replica != null) { // otherwise it has been deleted
          replica.diskLog().replay(record, after);
        }
      }
    } catch (MalformedMessageException | IllegalArgumentException e) {
      replayError =
          new DiskFormatException(
              "write-ahead log record at " + record.place().record() + ": " + e.getMessage());
    }
  }

  private void scanned(WalEnd end, IOException error) {
    if (error != null || replayError != null) {
      done.completed(null, error != null ? error : replayError);
    } else if (end.position() < newest.stateAt()) {
      done.completed(
          null,
          new DiskFormatException(
              "the write-ahead log ends at %d, before the checkpoint's %d: replace this disk's"
                      .formatted(end.position(), newest.stateAt())
                  + " replicas"));
    } else {
      makeDurable(() -> {
        disk.opened(end, newest.replayFrom(), newest.generation());
        if (serves) {
          disk.tableSpace.start();
        }
        done.completed(disk, null);
      });
    }
  }

  /**
   * Flushes the devices. A killed process may have left unflushed writes. Recovery has read them
   * and the replicas will rely on them, so they must survive a power loss.
   */
  private void makeDurable(Runnable then) {
    if (!serves) {
      then.run();
      return;
    }
    flush(
        device,
        () -> {
          if (wal == null) {
            then.run();
          } else {
            flush(wal, then);
          }
        });
  }

  private void flush(BlockDevice some, Runnable then) {
    some.flush(error -> {
      if (error != null) {
        done.completed(null, error);
      } else {
        then.run();
      }
    });
  }
}
