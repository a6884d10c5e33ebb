package io.polarj.sql.session.monitor;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The running totals of one digest. Threads are spread over stripes, so that a statement writes to
 * one object and rarely waits for it. Thread-safe.
 */
@NullMarked
final class DigestCounters {
  private static final int STRIPES = 16;

  private final StatementDigest digest;
  private final AtomicReferenceArray<@Nullable Stripe> stripes =
      new AtomicReferenceArray<>(STRIPES);

  DigestCounters(StatementDigest digest) {
    this.digest = digest;
  }

  void add(SessionStatistics.Cost cost, StatementOutcome outcome) {
    int index = (int) (Thread.currentThread().threadId() % STRIPES);
    Stripe stripe = stripes.get(index);
    if (stripe == null) {
      Stripe first = new Stripe();
      first.add(cost, outcome); // Readers never see an empty stripe.
      stripe = stripes.compareAndExchange(index, null, first);
    }
    if (stripe != null) {
      stripe.add(cost, outcome);
    }
  }

  /** Empty until a statement has been added. */
  Optional<DigestTotals> totals() {
    return IntStream.range(0, STRIPES)
        .mapToObj(stripes::get)
        .filter(Objects::nonNull)
        .map(Stripe::totals)
        .reduce(DigestTotals::plus);
  }

  private final class Stripe {
    private long calls;
    private long errors;
    private long warnings;
    private long nanos;
    private long minNanos = Long.MAX_VALUE;
    private long maxNanos;
    private long cpuNanos;
    private long pageReadNanos;
    private long rowLockNanos;
    private long metadataLockNanos;
    private long commitNanos;
    private long queueNanos;
    private long rowsAffected;
    private long rowsSent;
    private long rowsExamined;
    private long firstMillis = Long.MAX_VALUE;
    private long lastMillis;

    synchronized void add(SessionStatistics.Cost cost, StatementOutcome outcome) {
      calls++;
      errors += outcome.failed() ? 1 : 0;
      warnings += outcome.warnings();
      nanos += cost.nanos();
      minNanos = Math.min(minNanos, cost.nanos());
      maxNanos = Math.max(maxNanos, cost.nanos());
      cpuNanos += cost.times().cpuNanos();
      pageReadNanos += cost.times().pageReadNanos();
      rowLockNanos += cost.times().rowLockNanos();
      metadataLockNanos += cost.times().metadataLockNanos();
      commitNanos += cost.times().commitNanos();
      queueNanos += cost.times().queueNanos();
      rowsAffected += Math.max(0, outcome.rowsAffected());
      rowsSent += cost.rowsSent();
      rowsExamined += cost.rowsExamined();
      firstMillis = Math.min(firstMillis, outcome.endMillis());
      lastMillis = Math.max(lastMillis, outcome.endMillis());
    }

    synchronized DigestTotals totals() {
      return new DigestTotals(
          digest,
          calls,
          errors,
          warnings,
          nanos,
          minNanos,
          maxNanos,
          new StatementTimes(
              cpuNanos, pageReadNanos, rowLockNanos, metadataLockNanos, commitNanos, queueNanos),
          rowsAffected,
          rowsSent,
          rowsExamined,
          Instant.ofEpochMilli(firstMillis),
          Instant.ofEpochMilli(lastMillis));
    }
  }
}
