package io.polarj.platform.memory;

import io.polarj.platform.linux.Syscall;
import io.polarj.platform.linux.SystemError;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Zeroed memory that costs nothing until it is touched: an anonymous mapping, whose pages the
 * kernel allocates on demand. {@link Arena#allocate} zeroes eagerly, at a second or more per GiB,
 * which a buffer pool would add to every start.
 *
 * <p>It does not count against {@code MaxDirectMemorySize}. If the mapping is unavailable, on
 * another operating system or under an address space limit, the arena allocates the memory instead.
 */
public final class LazyMemory {
  private static final int PROT_READ_WRITE = 3;
  private static final int MAP_PRIVATE_ANONYMOUS_NORESERVE = 0x4022;

  private LazyMemory() {}

  /** Allocates a multiple of 4096 bytes, aligned to 4096. It is freed when the arena closes. */
  public static MemorySegment allocate(Arena arena, long bytes) {
    if (bytes <= 0 || bytes % 4096 != 0) {
      throw new IllegalArgumentException(bytes + " bytes: not a positive multiple of 4096");
    }
    long address = System.getProperty("os.name").equals("Linux") ? map(bytes) : -1;
    return address < 0
        ? arena.allocate(bytes, 4096)
        : MemorySegment.ofAddress(address).reinterpret(bytes, arena, LazyMemory::unmap);
  }

  /** The address, or a negative number. */
  private static long map(long bytes) {
    return Syscall.MMAP.call(0, bytes, PROT_READ_WRITE, MAP_PRIVATE_ANONYMOUS_NORESERVE, -1, 0);
  }

  private static void unmap(MemorySegment mapping) {
    long result = Syscall.MUNMAP.call(mapping.address(), mapping.byteSize());
    if (result < 0) {
      throw new IllegalStateException("munmap of " + mapping + ": " + SystemError.message(-result));
    }
  }
}
