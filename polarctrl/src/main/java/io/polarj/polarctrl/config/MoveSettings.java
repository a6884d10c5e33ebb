package io.polarj.polarctrl.config;

/**
 * How replicas are placed, repaired and moved.
 *
 * @param lossMillis the time without a heartbeat after which a node is lost and its replicas are
 *     rebuilt; 0 leaves that to an operator
 * @param maxMoves the number of plans that may run at the same time
 * @param maxMovesPerDisk how many of them may copy data to the same disk
 * @param rebalance enables rebalancing, disk evacuation, spreading and leader balancing
 * @param rebuildDivergent whether a divergent replica is rebuilt without an operator's command
 * @param sharedHosts whether two replicas of a chunk may be on one host
 * @param overcommit the limit on provisioned bytes, as a multiple of a disk's size; 0 for none
 * @param reservePercent the share of a disk that stays free when replicas are moved to it
 * @param stepRetryMillis the first pause after a refused step; it doubles with every refusal
 * @param longestRetryMillis the longest such pause
 */
public record MoveSettings(
    long lossMillis,
    int maxMoves,
    int maxMovesPerDisk,
    boolean rebalance,
    boolean rebuildDivergent,
    boolean sharedHosts,
    double overcommit,
    int reservePercent,
    int stepRetryMillis,
    int longestRetryMillis) {
  public static final MoveSettings DEFAULT =
      new MoveSettings(30 * 60_000L, 2, 4, true, true, false, 0, 5, 1_000, 60_000);

  public MoveSettings {
    if (lossMillis < 0
        || maxMoves < 0
        || maxMovesPerDisk < 1
        || !(overcommit >= 0)
        || reservePercent < 0
        || reservePercent > 90
        || stepRetryMillis <= 0
        || longestRetryMillis < stepRetryMillis) {
      throw new IllegalArgumentException("PolarCtrl settings for moves out of range");
    }
  }
}
