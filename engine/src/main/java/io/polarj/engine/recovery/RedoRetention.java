package io.polarj.engine.recovery;

/** A hold on redo: the lowest LSN that a replica, a standby or the archive still needs (E4). */
@FunctionalInterface
public interface RedoRetention {
  /** Holds nothing. */
  RedoRetention NONE = () -> Long.MAX_VALUE;

  long lsn();
}
