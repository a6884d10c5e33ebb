package io.polarj.platform.memory;

import io.polarj.platform.linux.Syscall;
import io.polarj.platform.linux.SystemError;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;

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
  private static final int MADV_DONTNEED = 4;
  private static final int MADV_HUGEPAGE = 14;
  private static final boolean LINUX = System.getProperty("os.name").equals("Linux");

  private LazyMemory() {}

  /** Allocates a multiple of 4096 bytes, aligned to 4096. It is freed when the arena closes. */
  public static MemorySegment allocate(Arena arena, long bytes) {
    if (bytes <= 0 || bytes % 4096 != 0) {
      throw new IllegalArgumentException(bytes + " bytes: not a positive multiple of 4096");
    }
    long address = LINUX ? map(bytes) : -1;
    return address < 0
        ? arena.allocate(bytes, 4096)
        : MemorySegment.ofAddress(address).reinterpret(bytes, arena, LazyMemory::unmap);
  }

  /**
   * As {@link #allocate}, for a large cache that fills from its start. It asks for transparent huge
   * pages, which save page faults and TLB misses. The kernel may ignore that.
   */
  public static MemorySegment allocateHuge(Arena arena, long bytes) {
    MemorySegment memory = allocate(arena, bytes);
    if (LINUX) {
      var _ = Syscall.MADVISE.call(memory.address(), bytes, MADV_HUGEPAGE);
    }
    return memory;
  }

  /** Returns the pages to the kernel before the arena closes. Their content is then undefined. */
  public static void discard(MemorySegment memory) {
    if (LINUX) {
      try {
        var _ = Syscall.MADVISE.call(memory.address(), memory.byteSize(), MADV_DONTNEED);
      } finally {
        Reference.reachabilityFence(memory);
      }
    }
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
