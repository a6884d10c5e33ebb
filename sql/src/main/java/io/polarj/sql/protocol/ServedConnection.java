package io.polarj.sql.protocol;

/** A connection as {@link MySqlServer} controls it. Thread-safe. */
public interface ServedConnection {
  /** Ends the connection as soon as it is outside a transaction. */
  void drain();

  /** Whether {@link #handOver} would lose nothing, and no lock could hold it up. */
  default boolean movable() {
    return false;
  }

  /** Whether it waits for a lock, in a statement that {@link #handOver} would move at once. */
  default boolean blockedButMovable() {
    return false;
  }

  /** After {@link #drain}: lets a proxied session leave inside a transaction too. */
  default void handOver() {}

  /** Interrupts the running statement and ends the connection. */
  void close();

  OpenWork work();

  /** Whether a proxy continues the session on another node after {@link #drain}. */
  default boolean proxied() {
    return false;
  }

  /** See {@link StandbyChannel#REDO}. */
  default boolean shipsRedo() {
    return false;
  }

  /** The key of a proxied session on its primary, or else 0. */
  default long sessionKey() {
    return 0;
  }
}
