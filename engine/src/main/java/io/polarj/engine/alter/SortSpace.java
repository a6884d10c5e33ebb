package io.polarj.engine.alter;

import io.polarj.platform.spill.ExternalSorter;
import io.polarj.platform.spill.SpillSpace;

/** The temporary files and the memory that one build may use for sorting. */
public record SortSpace(SpillSpace files, long memoryBytes) {
  /** The memory that makes another thread worthwhile. */
  static final long MIN_BYTES_PER_THREAD = 4 << 20;

  private static final long MAX_BYTES_PER_CORE = 32 << 20;

  /** Scales the memory with the node: an eighth of its buffer pool and of its heap at most. */
  public static SortSpace of(SpillSpace files, long bufferPoolBytes) {
    long nodeBytes = Math.min(bufferPoolBytes, Runtime.getRuntime().maxMemory());
    int cores = Math.max(2, Runtime.getRuntime().availableProcessors());
    return new SortSpace(files, Math.min(MAX_BYTES_PER_CORE * cores, nodeBytes / 8));
  }

  /** A build that reads more than this works in stages. */
  long stageBytes() {
    return Math.min(16 * memoryBytes, 1L << 30);
  }

  /** All cores, if the memory suffices. */
  int threads() {
    return Math.clamp(
        memoryBytes / MIN_BYTES_PER_THREAD, 1, Runtime.getRuntime().availableProcessors());
  }

  /** One of {@code sorters} sorters that share the memory. */
  ExternalSorter newSorter(int sorters, BuildProgress progress) {
    return new ExternalSorter(files, memoryBytes / sorters, progress::check);
  }
}
