package io.polarj.platform.disk;

import io.polarj.platform.linux.Syscall;
import io.polarj.platform.linux.SystemError;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * The system calls for devices: direct I/O, io_uring and file space. A failed call returns {@code
 * -errno} unless it throws. Thread-safe.
 */
final class DeviceCalls {
  private static final int O_RDWR_CLOEXEC = 2 | 0x80000;
  private static final int O_RDONLY_NOATIME_CLOEXEC = 0x40000 | 0x80000;
  private static final int KEEP_SIZE_AND_PUNCH_HOLE = 1 | 2;
  private static final int EFD_CLOEXEC = 0x80000;
  private static final int STATX_BLOCKS = 0x400;
  private static final int STATX_BYTES = 256;
  private static final int STATX_BLOCKS_AT = 48;
  private static final int STAT_BLOCK_BYTES = 512;
  private static final int PROT_READ_WRITE = 3;
  private static final int MAP_SHARED_POPULATE = 0x8001;

  private DeviceCalls() {}

  static int ioUringSetup(int entries, MemorySegment parameters) {
    return (int) Syscall.IO_URING_SETUP.call(entries, parameters.address());
  }

  static int ioUringRegister(int fd, int what, MemorySegment argument, int count) {
    return (int) Syscall.IO_URING_REGISTER.call(fd, what, argument.address(), count);
  }

  static int ioUringEnter(
      int fd, int submit, int complete, int flags, MemorySegment argument, long argumentBytes) {
    return (int)
        Syscall.IO_URING_ENTER.call(fd, submit, complete, flags, argument.address(), argumentBytes);
  }

  static int openDirect(String path) {
    return open(path, O_RDWR_CLOEXEC | directFlag());
  }

  static int openDirectForReading(String path) {
    return open(path, O_RDONLY_NOATIME_CLOEXEC | directFlag());
  }

  static int open(String path) {
    return open(path, O_RDWR_CLOEXEC);
  }

  private static int open(String path, int flags) {
    try (Arena arena = Arena.ofConfined()) {
      return (int) Syscall.OPENAT.call(Syscall.AT_FDCWD, arena.allocateFrom(path).address(), flags);
    }
  }

  private static int directFlag() {
    return System.getProperty("os.arch").equals("aarch64") ? 0x10000 : 0x4000;
  }

  static void close(int fd) {
    Syscall.CLOSE.call(fd);
  }

  /** Preallocates the range without changing its content. */
  static int allocate(int fd, long offset, long bytes) {
    return (int) Syscall.FALLOCATE.call(fd, 0, offset, bytes);
  }

  /** Punches a hole in the range. */
  static int punch(int fd, long offset, long bytes) {
    return (int) Syscall.FALLOCATE.call(fd, KEEP_SIZE_AND_PUNCH_HOLE, offset, bytes);
  }

  /** The space that a file occupies, excluding holes. */
  static long allocatedBytes(String path) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(STATX_BYTES, Long.BYTES);
      long result =
          Syscall.STATX.call(
              Syscall.AT_FDCWD,
              arena.allocateFrom(path).address(),
              0,
              STATX_BLOCKS,
              state.address());
      if (result < 0) {
        throw new IOException(path + ": statx: " + SystemError.message(-result));
      }
      return state.get(ValueLayout.JAVA_LONG, STATX_BLOCKS_AT) * STAT_BLOCK_BYTES;
    }
  }

  static int eventfd() {
    return (int) Syscall.EVENTFD2.call(0, EFD_CLOEXEC);
  }

  static int write(int fd, MemorySegment bytes) {
    return (int) Syscall.WRITE.call(fd, bytes.address(), bytes.byteSize());
  }

  static MemorySegment map(int fd, long bytes, long offset) throws IOException {
    long address = Syscall.MMAP.call(0, bytes, PROT_READ_WRITE, MAP_SHARED_POPULATE, fd, offset);
    if (address < 0) {
      throw new IOException("mmap of an io_uring: " + SystemError.message(-address));
    }
    return MemorySegment.ofAddress(address).reinterpret(bytes);
  }

  static void unmap(MemorySegment segment) {
    Syscall.MUNMAP.call(segment.address(), segment.byteSize());
  }

  /** Whether the error means a full file system or an exceeded quota. */
  static boolean noSpace(int errno) {
    return errno == SystemError.ENOSPC || errno == SystemError.EDQUOT;
  }

  /** Like {@link #noSpace}, for a JDK exception, which has only the C library's message. */
  static boolean isNoSpace(IOException error) {
    return SystemError.text(SystemError.ENOSPC).equals(error.getMessage())
        || SystemError.text(SystemError.EDQUOT).equals(error.getMessage());
  }
}
