package io.polarj.platform.loop;

/** What a loop does when it has no work. */
public enum IdleMode {
  /** Spins about 20 times, yields about 10 times, then sleeps until woken: the default. */
  HYBRID,
  /** Never sleeps. For a machine with a core to spare for every loop. */
  BUSY,
  /** Sleeps at once. For tests and rarely used loops. */
  BLOCK
}
