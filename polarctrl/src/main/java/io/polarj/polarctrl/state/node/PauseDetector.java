package io.polarj.polarctrl.state.node;

/**
 * Detects that PolarCtrl itself was paused, for example by SIGSTOP. It could receive no heartbeats
 * then, so that time must not count against any node. Confined to one loop.
 */
public final class PauseDetector {
  private final long thresholdNanos;
  private long awakeNanos;
  private boolean awake;

  /** Gaps of up to {@code thresholdNanos} are ignored. */
  public PauseDetector(long thresholdNanos) {
    this.thresholdNanos = thresholdNanos;
  }

  /** The length of a pause that has just ended, usually 0. Must be called often. */
  public long pauseUntil(long nowNanos) {
    long gap = awake ? nowNanos - awakeNanos : 0;
    awake = true;
    awakeNanos = nowNanos;
    return gap > thresholdNanos ? gap : 0;
  }
}
