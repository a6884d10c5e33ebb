package io.polarj.sql.session.monitor;

/** How a statement ended. {@code endMillis} is the wall-clock time. */
public record StatementOutcome(boolean failed, long rowsAffected, int warnings, long endMillis) {}
