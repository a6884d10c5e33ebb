package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.TableDef;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The window of past times that {@link Table#asOf} can read. The defaults describe an engine that
 * keeps no history. Thread-safe.
 */
@NullMarked
public interface Flashback {
  Flashback OFF = new Flashback() {};

  /**
   * How much history is kept.
   *
   * @param window zero keeps none
   * @param maxBytes the window is shortened to stay below this size; 0 for no limit
   */
  record Limits(Duration window, long maxBytes) {
    public static final Limits OFF = new Limits(Duration.ZERO, 0);

    public Limits {
      if (window.isNegative() || maxBytes < 0) {
        throw new IllegalArgumentException("the flashback window and its size cannot be negative");
      }
    }

    public boolean enabled() {
      return !window.isZero();
    }
  }

  /**
   * The current extent of the window.
   *
   * @param oldest the oldest time that can be read; empty while the window is off
   * @param bytes the undo that the window retains
   */
  record Status(Limits limits, Optional<Instant> oldest, long bytes) {
    public static final Status OFF = new Status(Limits.OFF, Optional.empty(), 0);
  }

  default Status status() {
    return Status.OFF;
  }

  /** The oldest time at which the table can be read. It takes no lock. */
  default Optional<Instant> oldestTime(TableDef table) {
    return Optional.empty();
  }

  /**
   * The bytes of undo by table id, including those of partitions. A long history is sampled, so a
   * table with a small share may be missing.
   */
  default Map<Long, Long> bytesByTable() {
    return Map.of();
  }

  /**
   * On a primary: stores the limits in the database, so that every later primary keeps them.
   * Turning the window off discards the history.
   */
  default void configure(Limits limits) {
    if (limits.enabled()) {
      throw new EngineException.NotSupported("a flashback window");
    }
  }

  /**
   * On a primary: gives up the older half of the history, which purge then frees. It needs no free
   * space. Returns false if there was nothing to give up.
   */
  default boolean shorten() {
    return false;
  }
}
