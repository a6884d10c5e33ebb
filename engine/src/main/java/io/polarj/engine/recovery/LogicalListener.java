package io.polarj.engine.recovery;

/**
 * Receives logical records from recovery or a replica's applier, in LSN order and on one thread at
 * a time.
 */
@FunctionalInterface
public interface LogicalListener {
  LogicalListener NONE = (_, _, _, _) -> {};

  /**
   * A record of the group that spans {@code startLsn} to {@code endLsn}. {@code type} is a {@code
   * LogicalType} code.
   */
  void logical(long startLsn, long endLsn, int type, byte[] payload);

  /** On a replica: a group's operations on one page, which precede its logical records. */
  default void applied(long pageId, byte[] ops, int offset, int length) {}
}
