package io.polarj.engine.api;

/** The session that runs a transaction, as lock reports show it. Thread-safe; must not block. */
public interface Client {
  long connectionId();

  /** The statement in progress, or null. */
  String currentStatement();

  /** The kind of the statement in progress, such as DROP TABLE; empty if it is unknown. */
  default String statementKind() {
    return "";
  }

  /** Reports what the statement waits for, for the process list. Null ends the wait. */
  default void waitState(String state) {}

  /** Whether the connection is being closed, as after KILL CONNECTION. */
  default boolean killed() {
    return false;
  }

  /** Reports the duration of a wait, on the thread that waited. */
  default void waitedForRowLock(long nanos) {}
}
