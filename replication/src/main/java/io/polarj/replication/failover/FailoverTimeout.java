package io.polarj.replication.failover;

/**
 * The timeout that a node reports to PolarCtrl, in ticks. A PolarCtrl that takes over counts the
 * primary's silence from zero. After the loss of a host that ran both, the node therefore deducts
 * the ticks in which it heard neither, so that the takeover and the timeout overlap.
 */
final class FailoverTimeout {
  /** A running primary always gets this long to reach a new PolarCtrl. */
  private static final int MIN_TICKS = 5;

  private final long configuredTicks;
  private long tick;
  private long polarCtrlHeardTick;
  private long primaryHeardTick;
  private boolean heardPrimary;
  private long deductedTicks;
  private long deductUntilTick;

  /** 0 disables the timeout. */
  FailoverTimeout(long configuredTicks) {
    this.configuredTicks = configuredTicks;
  }

  void tick() {
    tick++;
    // If PolarCtrl outlasted a whole timeout without an election, only this node is cut off.
    boolean lostTogether = heardPrimary && polarCtrlHeardTick - primaryHeardTick < configuredTicks;
    if (lostTogether && tick - polarCtrlHeardTick >= MIN_TICKS) {
      deductedTicks = tick - Math.max(polarCtrlHeardTick, primaryHeardTick);
      deductUntilTick = tick + configuredTicks;
    }
  }

  void polarCtrlHeard() {
    polarCtrlHeardTick = tick;
  }

  void primaryHeard() {
    heardPrimary = true;
    primaryHeardTick = tick;
    deductedTicks = 0;
  }

  void primaryChanged() {
    heardPrimary = false;
    deductedTicks = 0;
  }

  int ticks() {
    long remaining = configuredTicks - (tick < deductUntilTick ? deductedTicks : 0);
    return Math.toIntExact(Math.max(remaining, Math.min(MIN_TICKS, configuredTicks)));
  }
}
