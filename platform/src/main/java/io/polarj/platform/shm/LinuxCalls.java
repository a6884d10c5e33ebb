package io.polarj.platform.shm;

import io.polarj.platform.linux.Syscall;
import io.polarj.platform.linux.SystemError;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.ref.Reference;

/**
 * The system calls for shared memory: memfd_create(2) and related ones, and futex(2) without the
 * private flag, so that it works between processes. Thread-safe.
 */
final class LinuxCalls {
  private static final int MFD_CLOEXEC_ALLOW_SEALING = 3;
  private static final int F_ADD_SEALS = 1033;
  private static final int SEAL_SEAL_SHRINK_GROW = 7;
  private static final int OWNER_ONLY = 0600;
  private static final int O_WRONLY_NONBLOCK_CLOEXEC = 1 | 0x800 | 0x80000;
  private static final int O_NONBLOCK_CLOEXEC = 0x800 | 0x80000;
  private static final int FUTEX_WAIT = 0;
  private static final int FUTEX_WAKE = 1;

  private static final int SCRATCH_BYTES = 256;
  private static final ThreadLocal<MemorySegment> SCRATCH =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(SCRATCH_BYTES));

  private LinuxCalls() {}

  /** An anonymous file of fixed size that only its owner may open. */
  static int memoryFile(String name, long bytes) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long address = arena.allocateFrom(name).address();
      int fd = check("memfd_create", Syscall.MEMFD_CREATE.call(address, MFD_CLOEXEC_ALLOW_SEALING));
      try {
        check("ftruncate to " + bytes, Syscall.FTRUNCATE.call(fd, bytes));
        check("fchmod", Syscall.FCHMOD.call(fd, OWNER_ONLY));
        check("sealing", Syscall.FCNTL.call(fd, F_ADD_SEALS, SEAL_SEAL_SHRINK_GROW));
      } catch (IOException e) {
        close(fd);
        throw e;
      }
      return fd;
    }
  }

  private static int check(String what, long result) throws IOException {
    if (result < 0) {
      throw new IOException(what + ": " + SystemError.message(-result));
    }
    return (int) result;
  }

  static void close(int fd) {
    Syscall.CLOSE.call(fd);
  }

  /** Creates a non-blocking pipe, and returns its read end and its write end. */
  static int[] pipe() throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment ends = arena.allocate(ValueLayout.JAVA_INT, 2);
      check("pipe2", Syscall.PIPE2.call(ends.address(), O_NONBLOCK_CLOEXEC));
      return ends.toArray(ValueLayout.JAVA_INT);
    }
  }

  static int openForWriting(String path) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long name = arena.allocateFrom(path).address();
      return check(
          "open " + path, Syscall.OPENAT.call(Syscall.AT_FDCWD, name, O_WRONLY_NONBLOCK_CLOEXEC));
    }
  }

  /** Writes one byte, unless the pipe is full or has no reader. */
  static void writeByte(int fd) {
    Syscall.WRITE.call(fd, SCRATCH.get().address(), 1);
  }

  /** Reads and discards some bytes. */
  static void readBytes(int fd) {
    Syscall.READ.call(fd, SCRATCH.get().address(), SCRATCH_BYTES);
  }

  /** Sleeps while the word has that value; may return early. {@code timeout}: a timespec. */
  static void futexWait(MemorySegment word, int value, MemorySegment timeout) {
    try {
      Syscall.FUTEX.call(word.address(), FUTEX_WAIT, value, timeout.address());
    } finally {
      Reference.reachabilityFence(word);
      Reference.reachabilityFence(timeout);
    }
  }

  static void futexWake(MemorySegment word) {
    try {
      Syscall.FUTEX.call(word.address(), FUTEX_WAKE, 1);
    } finally {
      Reference.reachabilityFence(word);
    }
  }
}
