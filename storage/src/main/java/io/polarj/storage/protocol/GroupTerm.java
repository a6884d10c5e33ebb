package io.polarj.storage.protocol;

/**
 * The layout of a group's term: the upper bits count accepted losses, and the lower bits count
 * elections. Abandoned replicas can only hold elections, so they never reach the terms of the group
 * that continued without them.
 */
public final class GroupTerm {
  private static final int LOSS_SHIFT = 40;

  private GroupTerm() {}

  /** The number of times that the group was forced to continue without a majority. */
  public static long losses(long term) {
    return term >>> LOSS_SHIFT;
  }

  /** The first term after one more loss. */
  public static long afterLoss(long term) {
    return (losses(term) + 1) << LOSS_SHIFT;
  }
}
