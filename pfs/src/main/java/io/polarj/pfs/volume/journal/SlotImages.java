package io.polarj.pfs.volume.journal;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.ObjectSlots;
import io.polarj.pfs.volume.format.SlotKey;
import io.polarj.pfs.volume.format.VolumeLayout;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The durable state of all metadata objects, and the slot sectors that do not reflect it yet. A
 * transaction is added only once its batch is durable, so a slot is never written before its
 * journal record.
 */
public final class SlotImages {
  private static final int RUN_SECTORS = 256;
  private static final int MAX_CONCURRENT_RUNS = 4;

  /**
   * Generations are the low 32 bits of a counter. One that seems further ahead than this is old.
   */
  private static final long GENERATIONS_AHEAD = 1 << 24;

  private final VolumeLayout layout;
  private MetadataObject[] durable;
  private final BitSet dirtySectors = new BitSet();

  /** The index at the mount. An object with a key and no image has not been read. */
  private final long[] mountKeys;

  private volatile int usedObjects;
  private long generation;

  /** {@code generation} is the anchor's upper bound on the generations of earlier inodes. */
  public SlotImages(VolumeLayout layout, long generation) {
    this(layout, generation, new long[0], 0);
  }

  public SlotImages(VolumeLayout layout, long generation, long[] mountKeys, int usedObjects) {
    this.layout = layout;
    this.mountKeys = mountKeys;
    this.usedObjects = usedObjects;
    this.durable = new MetadataObject[layout.objectCount()];
    this.generation = generation;
  }

  /** Adds an object without marking its slot as dirty. */
  public void load(int objectNo, MetadataObject object) {
    put(objectNo, object);
  }

  private void put(int objectNo, MetadataObject object) {
    if (object instanceof MetadataObject.VolumeSize) { // object 0 comes first
      int count = ObjectSlots.of(layout, object).objectCount();
      durable =
          Arrays.copyOf(durable, Math.max(durable.length, count)); // replay may see an older size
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

  /** Adds a transaction replayed at mount. */
  public void replay(Map<Integer, MetadataObject> change) {
    take(change);
  }

  /** The newest generation of any inode, including removed ones. */
  public long generation() {
    return generation;
  }

  /** Takes the bound of a later anchor. */
  public void raiseGeneration(long bound) {
    generation = Math.max(generation, bound);
  }

  /** Object 0. */
  MetadataObject volumeSize() {
    return durable[0] == null ? MetadataObject.FREE : durable[0];
  }

  /** All slots from this object number on are empty. */
  int usedObjects() {
    return usedObjects;
  }

  IntStream dirtySectors() {
    return dirtySectors.stream();
  }

  long key(int objectNo) {
    if (objectNo < durable.length && durable[objectNo] != null) {
      return SlotKey.of(durable[objectNo]);
    }
    return objectNo < mountKeys.length ? mountKeys[objectNo] : SlotKey.FREE;
  }

  private boolean isUnread(int objectNo) {
    return durable[objectNo] == null && key(objectNo) != SlotKey.FREE;
  }

  /**
   * Writes the dirty slots in contiguous runs, a few at a time, and waits until all are durable.
   */
  void write(DeviceIo io) throws IOException {
    ObjectSlots slots = ObjectSlots.of(layout, durable[0]);
    ArrayDeque<Write> inFlight = new ArrayDeque<>();
    IOException failure = null;
    int from = dirtySectors.nextSetBit(0);
    while (from >= 0 && failure == null) {
      int behind = dirtySectors.nextClearBit(from) - from;
      ObjectSlots.Run run = slots.runFrom(from, Math.min(RUN_SECTORS, behind));
      try {
        inFlight.add(start(io, from, run));
        failure = inFlight.size() == MAX_CONCURRENT_RUNS ? inFlight.remove().end(io) : null;
      } catch (IOException e) {
        failure = e;
      }
      from = dirtySectors.nextSetBit(from + run.sectors());
    }
    while (!inFlight.isEmpty()) { // even after a failure, since their buffers are in use
      IOException error = inFlight.remove().end(io);
      failure = failure == null ? error : failure;
    }
    if (failure != null) {
      throw failure;
    }
    dirtySectors.clear();
  }

  private record Write(IoWait done, MemorySegment memory, long offset, int bytes) {
    /** Waits for the write, and returns its error or null. */
    IOException end(DeviceIo io) {
      try {
        await(io);
        return null;
      } catch (IOException e) {
        return e;
      } finally {
        io.release(memory);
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

  private Write start(DeviceIo io, int from, ObjectSlots.Run run) throws IOException {
    int bytes = run.sectors() * VolumeLayout.SECTOR;
    int first = from * MetadataObject.PER_SECTOR;
    int count = run.sectors() * MetadataObject.PER_SECTOR;
    boolean keepsSome = IntStream.range(first, first + count).anyMatch(this::isUnread);
    MemorySegment stored =
        keepsSome ? MemorySegment.ofArray(io.readBytes(run.offset(), bytes)) : MemorySegment.NULL;
    MemorySegment memory = io.borrow(bytes);
    for (int i = 0; i < count; i++) {
      MetadataObject object = durable[first + i];
      MemorySegment slot = memory.asSlice((long) i * MetadataObject.BYTES, MetadataObject.BYTES);
      if (isUnread(first + i)) {
        slot.copyFrom(stored.asSlice((long) i * MetadataObject.BYTES, MetadataObject.BYTES));
      } else if (object == null || object instanceof MetadataObject.Free) {
        slot.fill((byte) 0);
      } else {
        MemorySegment.copy(
            object.encode(), 0, slot, ValueLayout.JAVA_BYTE, 0, MetadataObject.BYTES);
      }
    }
    IoWait wait = new IoWait();
    io.writeAsync(run.offset(), memory.asSlice(0, bytes), wait);
    return new Write(wait, memory, run.offset(), bytes);
  }
}
