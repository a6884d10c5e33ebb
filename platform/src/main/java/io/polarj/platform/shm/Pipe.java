package io.polarj.platform.shm;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The pipe through which other processes of the same user wake a loop that sleeps on file
 * descriptors. Its creator holds both ends, and the others open the write end through /proc. The
 * descriptors are closed only when the object is unreachable, so that a late writer cannot hit a
 * reused descriptor. Thread-safe.
 */
final class Pipe {
  private static final Cleaner CLEANER = Cleaner.create();

  private final int readEnd;
  private final int writeEnd;

  private Pipe(int readEnd, int writeEnd) {
    this.readEnd = readEnd;
    this.writeEnd = writeEnd;
    CLEANER.register(this, () -> closeAll(readEnd, writeEnd));
  }

  private static void closeAll(int... descriptors) {
    for (int descriptor : descriptors) {
      if (descriptor >= 0) {
        LinuxCalls.close(descriptor);
      }
    }
  }

  static Pipe create() throws IOException {
    int[] ends = LinuxCalls.pipe();
    return new Pipe(ends[0], ends[1]);
  }

  /** Opens the pipe whose write end is that descriptor of that process. */
  static Pipe open(long pid, int number) throws IOException {
    Path path = Path.of("/proc/" + pid + "/fd/" + number);
    String target = Files.readSymbolicLink(path).toString();
    if (!target.startsWith("pipe:")) {
      throw new IOException(path + " is " + target + ", which is not a pipe");
    }
    return new Pipe(-1, LinuxCalls.openForWriting(path.toString()));
  }

  /** Valid only in the creating process. */
  int readEnd() {
    return readEnd;
  }

  int writeEnd() {
    return writeEnd;
  }

  /** Wakes the reader, unless the pipe is full. */
  void write() {
    LinuxCalls.writeByte(writeEnd);
  }

  /** Discards up to a few hundred written bytes. */
  void drain() {
    LinuxCalls.readBytes(readEnd);
  }
}
