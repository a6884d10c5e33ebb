package io.polarj.platform.linux;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * A system call, invoked by number. All calls share one method handle, because the JVM generates
 * and compiles classes for each linked handle. That costs tens of milliseconds at every start,
 * which prolongs a failover.
 *
 * <p>A failed call returns {@code -errno}, like the kernel. On an unknown architecture every call
 * fails with ENOSYS. Memory is passed as an unchecked address, and the caller must keep it alive
 * until the call returns. Thread-safe.
 */
public enum Syscall {
  READ(0, 63),
  WRITE(1, 64),
  CLOSE(3, 57),
  MMAP(9, 222),
  MUNMAP(11, 215),
  MADVISE(28, 233),
  IOCTL(16, 29),
  FCNTL(72, 25),
  FTRUNCATE(77, 46),
  FCHMOD(91, 52),
  UMASK(95, 166),
  SETPGID(109, 154),
  SETSID(112, 157),
  MOUNT(165, 40),
  UMOUNT2(166, 39),
  FUTEX(202, 98),
  OPENAT(257, 56),
  FALLOCATE(285, 47),
  EVENTFD2(290, 19),
  DUP3(292, 24),
  PIPE2(293, 59),
  SYNCFS(306, 267),
  SCHED_SETATTR(314, 274),
  SCHED_GETATTR(315, 275),
  MEMFD_CREATE(319, 279),
  STATX(332, 291),
  IO_URING_SETUP(425, 425),
  IO_URING_ENTER(426, 426),
  IO_URING_REGISTER(427, 427);

  /** For {@link #OPENAT} and {@link #STATX}: a relative path begins at the working directory. */
  public static final int AT_FDCWD = -100;

  private static final int UNKNOWN = -1;

  private static final StructLayout STATE = Linker.Option.captureStateLayout();
  private static final long ERRNO_AT =
      STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
  private static final ThreadLocal<MemorySegment> STATE_PLACE =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(STATE));
  private static final MethodHandle CALL = link();

  private final long number;

  Syscall(int onX86, int onArm) {
    this.number =
        switch (System.getProperty("os.arch")) {
          case "amd64", "x86_64" -> onX86;
          case "aarch64" -> onArm;
          default -> UNKNOWN;
        };
  }

  private static MethodHandle link() {
    ValueLayout.OfLong word = ValueLayout.JAVA_LONG;
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow("syscall"),
        FunctionDescriptor.of(word, word, word, word, word, word, word, word),
        Linker.Option.captureCallState("errno"),
        Linker.Option.firstVariadicArg(1));
  }

  public long call(long first) {
    return call(first, 0, 0, 0, 0, 0);
  }

  public long call(long first, long second) {
    return call(first, second, 0, 0, 0, 0);
  }

  public long call(long first, long second, long third) {
    return call(first, second, third, 0, 0, 0);
  }

  public long call(long first, long second, long third, long fourth) {
    return call(first, second, third, fourth, 0, 0);
  }

  public long call(long first, long second, long third, long fourth, long fifth) {
    return call(first, second, third, fourth, fifth, 0);
  }

  /** The result, or {@code -errno}. */
  public long call(long first, long second, long third, long fourth, long fifth, long sixth) {
    MemorySegment state = STATE_PLACE.get();
    try {
      long result =
          (long) CALL.invokeExact(state, number, first, second, third, fourth, fifth, sixth);
      return result == -1 ? -state.get(ValueLayout.JAVA_INT, ERRNO_AT) : result;
    } catch (Throwable e) {
      throw new IllegalStateException(name(), e);
    }
  }
}
