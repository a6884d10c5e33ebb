package io.polarj.engine.buffer;

import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Claims space on the disks under a volume, which merely allocating a file's blocks does not. */
public final class Zeros {
  private static final MemorySegment BLOCK = Arena.global().allocate(1 << 20, 4096);

  private Zeros() {}

  /** Writes zeros over the range, durably. */
  public static void write(PolarFile file, long from, long to) throws IOException {
    for (long at = from; at < to; at += BLOCK.byteSize()) {
      file.write(at, BLOCK.asSlice(0, Math.min(BLOCK.byteSize(), to - at)));
    }
    file.sync();
  }
}
