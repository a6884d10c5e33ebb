package io.polarj.engine.fault;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Full disks under a snapshot that shares the files of one directory. The first write to each block
 * needs an emergency block, which only a small write gets. Thread-safe.
 */
public final class FullSnapshot {
  private static final int BLOCK_BYTES = 64 << 10;

  private record Block(String path, long number) {}

  private final String directory;
  private final Set<Block> copied = new HashSet<>();
  private int emergencyBlocks;

  public FullSnapshot(String directory, int emergencyBlocks) {
    this.directory = directory;
    this.emergencyBlocks = emergencyBlocks;
  }

  /** The number of emergency blocks that are left. */
  public synchronized int emergencyBlocks() {
    return emergencyBlocks;
  }

  synchronized void write(String path, long offset, int length) throws PfsException {
    List<Block> shared =
        LongStream.rangeClosed(offset / BLOCK_BYTES, (offset + length - 1) / BLOCK_BYTES)
            .mapToObj(number -> new Block(path, number))
            .filter(block -> path.startsWith(directory) && !copied.contains(block))
            .toList();
    if (shared.size() > (length <= PolarFile.MAX_EMERGENCY_WRITE_BYTES ? emergencyBlocks : 0)) {
      throw new PfsException(Errno.ENOSPC, path + ": the disks are full");
    }
    copied.addAll(shared);
    emergencyBlocks -= shared.size();
  }
}
