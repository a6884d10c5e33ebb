package io.polarj.pfs.volume.journal;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.ObjectHomes;
import io.polarj.pfs.volume.format.VolumeLayout;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;

/**
 * The durable state of all metadata objects, and which home sectors are behind it. It takes in a
 * transaction only once its batch is durable, so that a home is never written before its journal.
 */
public final class HomeImages {
  private static final int RUN_SECTORS = 256;
  private static final int RUNS_AT_ONCE = 4;

  /** Generations are 32 bits of a count that goes on: what seems further ahead is old. */
  private static final long GENERATIONS_AHEAD = 1 << 24;

  private final VolumeLayout layout;
  private MetadataObject[] durable;
  private final BitSet dirtySectors = new BitSet();
  private int usedObjects;
  private long generation;

  /** {@code generation}: no inode before had a newer one, says the anchor. */
  public HomeImages(VolumeLayout layout, long generation) {
    this.layout = layout;
    this.durable = new MetadataObject[layout.objectCount()];
    this.generation = generation;
  }

  /** At mount: what the homes hold. */
  public void load(int objectNo, MetadataObject object) {
    put(objectNo, object);
  }

  private void put(int objectNo, MetadataObject object) {
    if (object instanceof MetadataObject.VolumeSize) { // with the lowest number it comes first
      int count = ObjectHomes.of(layout, object).objectCount();
      durable = Arrays.copyOf(durable, Math.max(durable.length, count)); // replay may go back
    }
    usedObjects = Math.max(usedObjects, objectNo + 1);
    durable[objectNo] = object;
    noteGeneration(object);
  }

  private void noteGeneration(MetadataObject object) {
    if (object instanceof MetadataObject.Inode inode) {
      long ahead = ((inode.id() >>> 32) - generation) & 0xffffffffL;
      generation += ahead < GENERATIONS_AHEAD ? ahead : 0;
    }
  }

  void take(Map<Integer, MetadataObject> change) {
    change.forEach((objectNo, image) -> {
      put(objectNo, image);
      dirtySectors.set(objectNo / MetadataObject.PER_SECTOR);
    });
  }

  /** Replayed at a read-write mount. */
  public void replay(Map<Integer, MetadataObject> change) {
    take(change);
  }

  /** The newest generation that an inode ever had, also one that is gone. */
  public long generation() {
    return generation;
  }

  /** Object 0. */
  MetadataObject volumeSize() {
    return durable[0] == null ? MetadataObject.FREE : durable[0];
  }

  /** No home from this object on holds anything. */
  int usedObjects() {
    return usedObjects;
  }

  /**
   * Writes the homes that are behind, neighbours together and some of these runs at once, and
   * returns when all are durable.
   */
  void write(DeviceIo io) throws IOException {
    ObjectHomes homes = ObjectHomes.of(layout, durable[0]);
    ArrayDeque<Write> underWay = new ArrayDeque<>();
    IOException failure = null;
    int from = dirtySectors.nextSetBit(0);
    while (from >= 0 && failure == null) {
      int behind = dirtySectors.nextClearBit(from) - from;
      ObjectHomes.Run run = homes.runFrom(from, Math.min(RUN_SECTORS, behind));
      underWay.add(start(io, from, run));
      failure = underWay.size() == RUNS_AT_ONCE ? underWay.remove().end(io) : null;
      from = dirtySectors.nextSetBit(from + run.sectors());
    }
    while (!underWay.isEmpty()) { // also after a failure: their memory is in use until then
      IOException error = underWay.remove().end(io);
      failure = failure == null ? error : failure;
    }
    if (failure != null) {
      throw failure;
    }
    dirtySectors.clear();
  }

  private record Write(IoWait done, MemorySegment memory, long offset, int bytes) {
    /** Waits; null when it went well. */
    IOException end(DeviceIo io) {
      try {
        await(io);
        return null;
      } catch (IOException e) {
        return e;
      } finally {
        io.giveBack(memory);
      }
    }

    private void await(DeviceIo io) throws IOException {
      try {
        done.await("write of metadata", offset);
      } catch (PfsException e) {
        if (e.errno() != Errno.ENOSPC) {
          throw e;
        }
        io.writeMetadata(offset, memory.asSlice(0, bytes));
      }
    }
  }

  private Write start(DeviceIo io, int from, ObjectHomes.Run run) {
    int bytes = run.sectors() * VolumeLayout.SECTOR;
    MemorySegment memory = io.borrow(bytes);
    int first = from * MetadataObject.PER_SECTOR;
    for (int i = 0; i < run.sectors() * MetadataObject.PER_SECTOR; i++) {
      MetadataObject object = durable[first + i];
      MemorySegment home = memory.asSlice((long) i * MetadataObject.BYTES, MetadataObject.BYTES);
      if (object == null || object instanceof MetadataObject.Free) {
        home.fill((byte) 0);
      } else {
        MemorySegment.copy(
            object.encode(), 0, home, ValueLayout.JAVA_BYTE, 0, MetadataObject.BYTES);
      }
    }
    IoWait wait = new IoWait();
    io.writeAsync(run.offset(), memory.asSlice(0, bytes), wait);
    return new Write(wait, memory, run.offset(), bytes);
  }
}
