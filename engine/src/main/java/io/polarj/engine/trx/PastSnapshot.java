package io.polarj.engine.trx;

import org.jspecify.annotations.NullMarked;

/** The transactions that had ended at a time, in microseconds since the epoch. */
@NullMarked
public record PastSnapshot(long micros, ReadView view) {}
