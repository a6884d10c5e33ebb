package io.polarj.server.console;

import java.util.Locale;
import java.util.UUID;

/**
 * A line of the event log.
 *
 * @param key the same on every instance that sees this event
 * @param detail the cause or the statement; may be empty
 */
record Event(String key, long millis, Kind kind, Severity severity, String text, String detail) {
  enum Kind {
    FAILOVER,
    SWITCHOVER,
    NODE,
    STORAGE,
    REPAIR,
    BACKUP,
    DDL,
    KILL
  }

  enum Severity {
    INFO,
    WARNING,
    ERROR
  }

  /** An event that only this instance sees, and only once. */
  static Event unique(long millis, Kind kind, Severity severity, String text, String detail) {
    return new Event(UUID.randomUUID().toString(), millis, kind, severity, text, detail);
  }

  static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1e3);
  }

  static String words(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
