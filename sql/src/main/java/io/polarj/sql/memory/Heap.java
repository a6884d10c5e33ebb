package io.polarj.sql.memory;

import org.jspecify.annotations.NullMarked;

/** What the {@link HeapGuard} needs to know of a garbage-collected heap. Thread-safe. */
@NullMarked
interface Heap {
  /** The bytes that objects can fill. */
  long capacityBytes();

  /** Live data and garbage. */
  long usedBytes();

  /** Brings on the collection that is due next, which is usually a short one. */
  void collectYoung();

  /** Collects the whole heap, and waits for the end. Returns false if that is not possible. */
  boolean collect();

  /** All that the calling thread has ever allocated. */
  long allocatedByThisThread();
}
