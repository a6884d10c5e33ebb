package io.polarj.verify.growth;

import org.jspecify.annotations.NullMarked;

/** What an operation costs the whole cluster. */
@NullMarked
enum Count {
  /** Page accesses in the primary's buffer pool. */
  PAGES("pages", 1, 100),

  /** Read from and written to the host's disks. */
  BYTES("KiB of I/O", 1 << 10, 4 << 20),

  /** Bytes that are allocated in the heap. */
  OBJECTS("KiB of objects", 1 << 10, 1 << 20),

  /** Nanoseconds of all threads, without the compilers and the collector. */
  CPU("ms of CPU time", 1_000_000, 30_000_000);

  private final String unitName;
  private final long unit;
  private final long noise;

  Count(String unitName, long unit, long noise) {
    this.unitName = unitName;
    this.unit = unit;
    this.noise = noise;
  }

  /** Twice the cost allows for deeper trees, and the noise for the background work. */
  boolean grows(long small, long large) {
    return large > 2 * small + noise;
  }

  String describe(long small, long large) {
    return "%,d to %,d %s".formatted(small / unit, large / unit, unitName);
  }
}
