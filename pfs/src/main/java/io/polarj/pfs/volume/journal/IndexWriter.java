package io.polarj.pfs.volume.journal;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.format.ObjectSlots;
import io.polarj.pfs.volume.format.SlotIndex;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the {@link SlotIndex} current. Any thread may add an area, and the thread that writes a
 * checkpoint does the rest.
 */
@NullMarked
public final class IndexWriter {
  private static final int SLOT_SECTORS = SlotIndex.KEYS_PER_SECTOR / MetadataObject.PER_SECTOR;

  private final DeviceIo io;
  private final SuperBlock superBlock;
  private final SlotImages slots;
  private final List<SlotArea> areas;

  /** The sectors that have the keys of the slots as they are written. */
  private final BitSet current = new BitSet();

  public IndexWriter(DeviceIo io, SuperBlock superBlock, SlotImages slots, SlotIndex stored) {
    this.io = io;
    this.superBlock = superBlock;
    this.slots = slots;
    areas = new CopyOnWriteArrayList<>(stored.areas());
    current.set(0, stored.sectors());
  }

  public void add(SlotArea area) {
    areas.add(area);
  }

  /** The index with all sectors of its areas. */
  public SlotIndex whole() {
    List<SlotArea> now = List.copyOf(areas);
    return new SlotIndex(now, new SlotIndex(now, 0).capacity(superBlock.layout()));
  }

  /** The sectors that the slots in use need. */
  public int neededSectors() {
    return Math.ceilDiv(slots.usedObjects(), SlotIndex.KEYS_PER_SECTOR);
  }

  void willWriteSlots() {
    slots.dirtySectors().forEach(sector -> current.clear(sector / SLOT_SECTORS));
  }

  /** Returns the index for the anchor. On full disks, it ends before the first outdated sector. */
  SlotIndex write() throws IOException {
    SlotIndex whole = whole();
    int end = Math.min(whole.sectors(), neededSectors());
    try {
      for (int from; (from = current.nextClearBit(0)) < end; ) {
        int next = current.nextSetBit(from);
        write(from, whole.runFrom(superBlock.layout(), from, next < 0 ? end : Math.min(next, end)));
      }
    } catch (PfsException e) {
      if (e.errno() != Errno.ENOSPC) {
        throw e;
      }
    }
    return new SlotIndex(whole.areas(), Math.min(end, current.nextClearBit(0)));
  }

  private void write(int first, ObjectSlots.Run run) throws IOException {
    int bytes = run.sectors() * VolumeLayout.SECTOR;
    MemorySegment memory = io.borrow(bytes);
    try {
      for (int i = 0; i < run.sectors(); i++) {
        byte[] sector = SlotIndex.encodeSector(superBlock.volumeId(), first + i, slots::key);
        MemorySegment.copy(
            sector, 0, memory, ValueLayout.JAVA_BYTE, (long) i * sector.length, sector.length);
      }
      io.write(run.offset(), memory.asSlice(0, bytes));
      current.set(first, first + run.sectors());
    } finally {
      io.release(memory);
    }
  }
}
