package io.polarj.logstore.writer;

/** Why a writer makes no progress. It keeps trying in every case. */
public enum Stall {
  NO_READ_QUORUM("fewer than three log nodes answer; start them or repair the network"),

  /** The owner should pass a renewed grant to {@link QuorumWriter#advance}. */
  RECOVERY_INCOMPLETE(
      "fewer than four log nodes have the recovered log; its only copy may be unreachable, so"
          + " recovery must be repeated in a new epoch"),

  NO_WRITE_QUORUM(
      "fewer than four log nodes store redo; they are unreachable, or full because a page server or"
          + " follower has not stored its redo"),

  PAGE_SERVERS_BEHIND(
      "all page servers are too far behind the log; check them, and the replicas that hold old"
          + " page versions"),

  TOO_MANY_EPOCHS(
      "the retained redo spans too many epochs; check the page server or follower that holds it");

  private final String description;

  Stall(String description) {
    this.description = description;
  }

  /** The cause and the remedy, for operators. */
  public String description() {
    return description;
  }
}
