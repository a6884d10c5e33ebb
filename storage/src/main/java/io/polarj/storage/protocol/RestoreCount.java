package io.polarj.storage.protocol;

/**
 * Derives the number of restores of a volume from a snapshot number. A restore takes the next
 * multiple of {@link #STEP}, and a snapshot takes the next integer.
 *
 * <p>A chunk stores the newest number that it knows, and hence its restore count. Chunks with
 * different counts do not form a consistent volume. The one with the lower count has yet to be
 * restored, unless it knows of no snapshot, in which case it was created later. After 99,999
 * snapshots without a restore, the next one counts as a restore and causes a needless reload in
 * readers.
 */
public final class RestoreCount {
  private static final int STEP = 100_000;

  private RestoreCount() {}

  public static int before(int number) {
    return number / STEP;
  }

  /** The number for a restore, given the newest number assigned so far. */
  public static int next(int newest) {
    long next = (before(newest) + 1L) * STEP;
    return (int) Math.min(next, StorageLimits.MAX_SNAPSHOT);
  }

  /** Whether a chunk at number {@code shown} predates the last restore up to {@code heard}. */
  public static boolean isBehind(int shown, int heard) {
    return shown != 0 && before(shown) < before(heard);
  }
}
