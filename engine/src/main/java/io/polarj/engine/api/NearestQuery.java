package io.polarj.engine.api;

import org.jspecify.annotations.NullMarked;

/**
 * A search of a VECTOR index; see {@link Table#nearest}.
 *
 * @param vector finite components, as many as the column has
 * @param count the number of nearest rows that are wanted
 * @param effort from 1 to {@link #MAX_EFFORT}. More finds more of the nearest rows, and is slower.
 * @param checkInterrupted runs regularly while no row is returned, and may throw
 */
@Internal
@NullMarked
public record NearestQuery(byte[] vector, long count, int effort, Runnable checkInterrupted) {
  public static final int DEFAULT_EFFORT = 20;

  /** With this effort, the search reads every cell and every row, and is exact. */
  public static final int MAX_EFFORT = 1000;

  /** A search for more rows scans the table, because it needs memory for each. */
  public static final int MAX_COUNT = 16_384;
}
