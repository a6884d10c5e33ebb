package io.polarj.engine.temporary;

import org.jspecify.annotations.NullMarked;

/** Counts the heap that the temporary tables of one session use. Sizes are estimates. */
@NullMarked
public interface TemporaryMemory {
  /** Throws, and reserves nothing, if a limit forbids it. */
  void reserve(long bytes);

  void release(long bytes);
}
