package io.polarj.engine.alter;

import io.polarj.platform.spill.ExternalSorter;
import io.polarj.platform.spill.SpillSpace;

/** The temporary files and the memory that one build may use for sorting. */
public record SortSpace(SpillSpace files, long memoryBytes) {
  private static final long MAX_MEMORY_BYTES = 64L << 20;

  /** Scales the memory with the node: an eighth of its buffer pool and of its heap at most. */
  public static SortSpace of(SpillSpace files, long bufferPoolBytes) {
    long nodeBytes = Math.min(bufferPoolBytes, Runtime.getRuntime().maxMemory());
    return new SortSpace(files, Math.min(MAX_MEMORY_BYTES, nodeBytes / 8));
  }

  /** One of {@code sorters} sorters that share the memory. */
  ExternalSorter newSorter(int sorters, BuildProgress progress) {
    return new ExternalSorter(files, memoryBytes / sorters, progress::check);
  }
}
