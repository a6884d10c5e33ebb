package io.polarj.sql.session.monitor;

import io.polarj.sql.lex.LexerOptions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/**
 * Totals per statement digest. A full table drops the half with the least total time. Thread-safe.
 */
public final class DigestTable {
  static final int MAX_DIGESTS = 2048;
  private static final int MAX_CACHED_TEXTS = 2048;
  private static final int MAX_CACHED_LENGTH = 4096;

  /** The totals of one digest. */
  public record Summary(
      String schema,
      String digest,
      long calls,
      long errors,
      long totalNanos,
      long maxNanos,
      long rowsExamined) {}

  private record Text(String schema, String sql) {}

  private static final class Totals {
    final LongAdder calls = new LongAdder();
    final LongAdder errors = new LongAdder();
    final LongAdder nanos = new LongAdder();
    final LongAdder rowsExamined = new LongAdder();
    final LongAccumulator maxNanos = new LongAccumulator(Math::max, 0);
    final LongAccumulator minNanos = new LongAccumulator(Math::min, Long.MAX_VALUE);
    final LongAdder warnings = new LongAdder();
    final LongAdder lockNanos = new LongAdder();
    final LongAdder rowsAffected = new LongAdder();
    final LongAdder rowsSent = new LongAdder();
    final LongAccumulator firstMillis = new LongAccumulator(Math::min, Long.MAX_VALUE);
    final LongAccumulator lastMillis = new LongAccumulator(Math::max, 0);
  }

  private final Map<Text, StatementDigest> digests = new ConcurrentHashMap<>();
  private final Map<StatementDigest, Totals> totals = new ConcurrentHashMap<>();

  /** Like {@link StatementDigest#of}, but does not scan a recently seen text again. */
  public StatementDigest digest(String schema, String sql, LexerOptions options) {
    if (sql.length() > MAX_CACHED_LENGTH) {
      return StatementDigest.of(schema, sql, options);
    }
    Text text = new Text(schema, sql);
    StatementDigest digest = digests.get(text);
    if (digest == null) {
      digest = StatementDigest.of(schema, sql, options);
      if (digests.size() >= MAX_CACHED_TEXTS) {
        digests.clear();
      }
      if (!digest.hasPassword()) {
        digests.put(text, digest);
      }
    }
    return digest;
  }

  void record(StatementDigest digest, SessionStatistics.Cost cost, StatementOutcome outcome) {
    Totals entry = totals.get(digest);
    if (entry == null) {
      entry = insert(digest);
    }
    entry.nanos.add(cost.nanos());
    entry.minNanos.accumulate(cost.nanos());
    entry.maxNanos.accumulate(cost.nanos());
    entry.firstMillis.accumulate(outcome.endMillis());
    entry.lastMillis.accumulate(outcome.endMillis());
    add(entry.lockNanos, cost.lockNanos());
    add(entry.rowsSent, cost.rowsSent());
    add(entry.rowsExamined, cost.rowsExamined());
    add(entry.rowsAffected, outcome.rowsAffected());
    add(entry.warnings, outcome.warnings());
    add(entry.errors, outcome.failed() ? 1 : 0);
    entry.calls.increment(); // Last, so that an entry with a call has all its values.
  }

  /** Most amounts are zero, and skipping them saves an atomic write. */
  private static void add(LongAdder sum, long amount) {
    if (amount > 0) {
      sum.add(amount);
    }
  }

  public void reset() {
    totals.clear();
  }

  public List<DigestTotals> all() {
    return totals.entrySet().stream()
        .filter(entry -> entry.getValue().calls.sum() > 0)
        .map(entry -> snapshot(entry.getKey(), entry.getValue()))
        .toList();
  }

  private static DigestTotals snapshot(StatementDigest digest, Totals entry) {
    return new DigestTotals(
        digest,
        entry.calls.sum(),
        entry.errors.sum(),
        entry.warnings.sum(),
        entry.nanos.sum(),
        entry.minNanos.get(),
        entry.maxNanos.get(),
        entry.lockNanos.sum(),
        entry.rowsAffected.sum(),
        entry.rowsSent.sum(),
        entry.rowsExamined.sum(),
        Instant.ofEpochMilli(entry.firstMillis.get()),
        Instant.ofEpochMilli(entry.lastMillis.get()));
  }

  private synchronized Totals insert(StatementDigest digest) {
    if (totals.size() >= MAX_DIGESTS) {
      totals.entrySet().stream()
          .map(entry -> Map.entry(entry.getKey(), entry.getValue().nanos.sum()))
          .sorted(Map.Entry.comparingByValue())
          .limit(MAX_DIGESTS / 2)
          .forEach(entry -> totals.remove(entry.getKey()));
    }
    return totals.computeIfAbsent(digest, _ -> new Totals());
  }

  /** The digests with the most total time, in descending order. */
  public List<Summary> top(int limit) {
    return totals.entrySet().stream()
        .map(entry -> summary(entry.getKey(), entry.getValue()))
        .sorted(Comparator.comparingLong(Summary::totalNanos).reversed())
        .limit(limit)
        .toList();
  }

  private static Summary summary(StatementDigest digest, Totals entry) {
    return new Summary(
        digest.schema(),
        digest.text(),
        entry.calls.sum(),
        entry.errors.sum(),
        entry.nanos.sum(),
        entry.maxNanos.get(),
        entry.rowsExamined.sum());
  }
}
