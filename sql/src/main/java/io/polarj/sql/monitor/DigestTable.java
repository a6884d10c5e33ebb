package io.polarj.sql.monitor;

import io.polarj.sql.lex.LexerOptions;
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

  void record(StatementDigest digest, long nanos, long rowsExamined, boolean failed) {
    Totals entry = totals.get(digest);
    if (entry == null) {
      entry = insert(digest);
    }
    entry.calls.increment();
    entry.nanos.add(nanos);
    entry.maxNanos.accumulate(nanos);
    entry.rowsExamined.add(rowsExamined);
    if (failed) {
      entry.errors.increment();
    }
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
