package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.journal.DataImage;
import io.polarj.pfs.volume.journal.NewData;
import io.polarj.pfs.volume.meta.BlockMap.Run;
import io.polarj.pfs.volume.meta.ExtentMap;
import io.polarj.pfs.volume.meta.InodeState;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * One allocation step of a file, by a thread that holds its growth lock. Blocks are reserved, and
 * their old content is zeroed wherever the file would expose it (INV-PFS-3). Then either the new
 * map is committed, or {@link #close} releases the blocks that the file did not get.
 */
final class FileSpace implements AutoCloseable {
  private static final int SECTOR = FileTransfer.SECTOR;

  /** Above this size, writing the data twice takes longer than writing data and journal in turn. */
  static final int MAX_JOURNALED_APPEND_BYTES = 16 << 10;

  private final VolumeMetadata metadata;
  private final DeviceIo io;
  private final FileTransfer transfer;
  private final int blockBytes;
  private final InodeState state;
  private final Blocks blocks;
  private final List<Run> reserved = new ArrayList<>();
  private final List<Extent> taken = new ArrayList<>();
  private ExtentMap map;
  private boolean committed;

  FileSpace(PfsVolume volume, FileTransfer transfer, InodeState state) throws PfsException {
    this.metadata = volume.metadata();
    this.io = volume.io();
    this.transfer = transfer;
    this.blockBytes = volume.layout().blockBytes();
    this.state = state;
    this.blocks = metadata.checkWritable("inode " + state.id()).blocks();
    this.map = state.map();
  }

  /** The file's map, including the reserved blocks. */
  ExtentMap map() {
    return map;
  }

  /** The holes in the range, each as its first block and its length. */
  static List<int[]> missing(ExtentMap map, int blockBytes, long offset, long bytes) {
    List<int[]> missing = new ArrayList<>(0);
    int block = (int) (offset / blockBytes);
    int end = (int) Math.ceilDiv(offset + bytes, (long) blockBytes);
    while (block < end) {
      int run = map.runLength(block, end - block);
      if (map.volumeBlock(block) < 0) {
        missing.add(new int[] {block, run});
      }
      block += run;
    }
    return missing;
  }

  /** Reserves blocks for the holes of the range. */
  void take(long from, long to) throws IOException {
    for (int[] hole : missing(map, blockBytes, from, to - from)) {
      int fileBlock = hole[0];
      List<Run> runs = blocks.reserve(hole[1]);
      reserved.addAll(runs);
      for (Run run : runs) {
        Extent extent = new Extent(fileBlock, run.block(), run.count());
        taken.add(extent);
        map = map.with(extent);
        fileBlock += run.count();
      }
    }
  }

  private boolean allNeverUsed() {
    return reserved.stream().allMatch(Run::neverUsed);
  }

  /** Zeros the newly reserved blocks in the range, unless they were never used. */
  void zeroTaken(long from, long to) throws IOException {
    if (allNeverUsed()) {
      return;
    }
    for (int[] added : missing(state.map(), blockBytes, from, to - from)) {
      long start = (long) added[0] * blockBytes;
      zero(map, start, start + (long) added[1] * blockBytes);
    }
  }

  /** Like {@link #zeroTaken}, but skips [from, to), which is about to be written. */
  void zeroAround(long from, long to) throws IOException {
    if (allNeverUsed()) {
      return;
    }
    for (int[] added : missing(state.map(), blockBytes, from, to - from)) {
      long start = (long) added[0] * blockBytes;
      long end = start + (long) added[1] * blockBytes;
      zero(map, start, Math.min(end, FileTransfer.sectorBefore(from)));
      // The part beyond the size is zeroed by the write that extends the file over it.
      long visible = Math.min(end, FileTransfer.sectorAfter(state.size()));
      zero(map, Math.max(start, FileTransfer.sectorAfter(to)), visible);
      // The edge sectors are read before they are written, so they must be zeroed too.
      zeroEdge(from, start, end);
      zeroEdge(to, start, end);
    }
  }

  private void zeroEdge(long edge, long start, long end) throws IOException {
    if (edge % SECTOR != 0 && edge > start && edge < end) {
      zero(map, FileTransfer.sectorBefore(edge), FileTransfer.sectorAfter(edge));
    }
  }

  private void zero(ExtentMap where, long from, long to) throws IOException {
    long at = from;
    while (at < to) {
      int block = (int) (at / blockBytes);
      int count = (int) Math.ceilDiv(to, (long) blockBytes) - block;
      int run = where.runLength(block, count);
      long end = Math.min(to, (long) (block + run) * blockBytes);
      int volumeBlock = where.volumeBlock(block);
      if (volumeBlock >= 0) {
        blocks.zero(transfer.deviceOffset(volumeBlock, at), end - at);
      }
      at = end;
    }
  }

  /**
   * Zeros the range between the file's size and the start of a write. It may hold data from before
   * a truncation, or from a write that a crash interrupted.
   */
  void zeroGap(long writeStart) throws IOException {
    long size = state.size();
    if (writeStart <= size) {
      return;
    }
    if (size % SECTOR != 0 && state.map().volumeBlock((int) (size / blockBytes)) >= 0) {
      long sector = FileTransfer.sectorBefore(size);
      MemorySegment memory = io.borrow(SECTOR);
      try {
        MemorySegment copy = memory.asSlice(0, SECTOR);
        transfer.read(state.map(), sector, copy);
        copy.asSlice(size - sector).fill((byte) 0);
        transfer.write(state.map(), size, sector, copy);
      } finally {
        io.release(memory);
      }
    }
    zero(state.map(), FileTransfer.sectorAfter(size), FileTransfer.sectorAfter(writeStart));
  }

  /**
   * Appends sectors by writing them in place and to the journal concurrently, which costs little
   * more than an overwrite. The journal carries the data until it is in place (INV-JOURNAL-3).
   * Returns false, without effect, if the data is too large or not contiguous. The caller must have
   * exclusive access, and must call {@link #commit} in either case.
   */
  boolean append(long start, MemorySegment sectors, long size) throws IOException {
    long bytes = sectors.byteSize();
    int block = (int) (start / blockBytes);
    int blocks = (int) Math.ceilDiv(start + bytes, (long) blockBytes) - block;
    if (bytes > MAX_JOURNALED_APPEND_BYTES || map.runLength(block, blocks) < blocks) {
      return false;
    }
    long place = transfer.deviceOffset(map.volumeBlock(block), start);
    IoWait write = new IoWait();
    NewData data =
        metadata
            .writer()
            .journal()
            .admit(
                new DataImage(state.id(), start, place, sectors.toArray(ValueLayout.JAVA_BYTE)),
                write);
    if (data == null) {
      return false;
    }
    long before = state.size();
    io.writeAsync(place, sectors, write);
    try {
      metadata.append(state, taken, size, data);
      committed = true;
    } finally {
      awaitDataWrite(write, start, before, data);
    }
    return true;
  }

  private void awaitDataWrite(IoWait write, long start, long before, NewData data)
      throws IOException {
    try {
      transfer.await(write, true, start);
      data.over();
    } catch (IOException e) {
      try {
        metadata.undoAppend(state, before, data);
      } catch (IOException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      throw e;
    }
  }

  private boolean changes(long size) {
    return size != state.size() || !reserved.isEmpty();
  }

  /**
   * Commits the reserved blocks and the size. Returns false if nothing changed, after waiting until
   * the file's existing state is durable.
   */
  boolean commit(long size) throws IOException {
    if (committed) {
      return true;
    }
    boolean changed = changes(size);
    if (changed) {
      metadata.updateFile(state, taken, size);
    } else {
      metadata.awaitChange(state.changedBy());
    }
    committed = true;
    return changed;
  }

  @Override
  public void close() {
    if (!committed) {
      List<Run> unused = new ArrayList<>();
      for (int i = 0; i < reserved.size(); i++) {
        if (state.map().volumeBlock(taken.get(i).fileBlock()) < 0) {
          unused.add(reserved.get(i));
        }
      }
      blocks.releaseRuns(unused);
    }
  }
}
