package io.polarj.engine.recovery;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds out whether a node is still the writer of its volume. Only a write can show that. */
@NullMarked
public final class FenceProbe {
  private static final String PATH = "/primary.lease";
  private static final int BLOCK_BYTES = 4096;

  private FenceProbe() {}

  /** Writes a block of zeros, and returns whether storage has refused the mount's epoch. */
  public static boolean isFenced(FileSystem volume) throws IOException {
    try (PolarFile file = volume.open(PATH, Set.of(OpenMode.WRITE, OpenMode.CREATE))) {
      file.write(0, Arena.ofAuto().allocate(BLOCK_BYTES, BLOCK_BYTES));
      file.sync();
      return false;
    } catch (PfsException e) {
      if (e.errno() == Errno.ESTALE) {
        return true;
      }
      throw e;
    }
  }
}
