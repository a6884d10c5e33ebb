package io.polarj.sql.session.monitor;

import java.time.Instant;

/** The sums of at least one statement with the same digest. */
public record DigestTotals(
    StatementDigest digest,
    long calls,
    long errors,
    long warnings,
    long totalNanos,
    long minNanos,
    long maxNanos,
    StatementTimes times,
    long rowsAffected,
    long rowsSent,
    long rowsExamined,
    Instant firstSeen,
    Instant lastSeen) {

  /** The sums of both, under this digest. */
  public DigestTotals plus(DigestTotals other) {
    return new DigestTotals(
        digest,
        calls + other.calls,
        errors + other.errors,
        warnings + other.warnings,
        totalNanos + other.totalNanos,
        Math.min(minNanos, other.minNanos),
        Math.max(maxNanos, other.maxNanos),
        times.plus(other.times),
        rowsAffected + other.rowsAffected,
        rowsSent + other.rowsSent,
        rowsExamined + other.rowsExamined,
        firstSeen.isBefore(other.firstSeen) ? firstSeen : other.firstSeen,
        lastSeen.isAfter(other.lastSeen) ? lastSeen : other.lastSeen);
  }
}
