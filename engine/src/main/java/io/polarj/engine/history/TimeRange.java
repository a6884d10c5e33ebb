package io.polarj.engine.history;

import org.jspecify.annotations.NullMarked;

/** Microseconds since the epoch. Both ends are included. */
@NullMarked
record TimeRange(long first, long last) {
  boolean contains(long micros) {
    return first <= micros && micros <= last;
  }

  TimeRange span(TimeRange other) {
    return new TimeRange(Math.min(first, other.first), Math.max(last, other.last));
  }
}
