package io.polarj.sql.session.monitor;

import io.polarj.sql.lex.LexerOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Totals per statement digest. A full table drops the half with the least total time. Thread-safe.
 */
public final class DigestTable {
  static final int MAX_DIGESTS = 2048;
  private static final int MAX_CACHED_TEXTS = 2048;
  private static final int MAX_CACHED_LENGTH = 4096;
  private static final Comparator<DigestTotals> BY_TIME =
      Comparator.comparingLong(DigestTotals::totalNanos);

  /** The totals of one digest. A node of release 0.6 reports no hash and no times. */
  public record Summary(
      String schema,
      String digest,
      long calls,
      long errors,
      long totalNanos,
      long maxNanos,
      long rowsExamined,
      String hash,
      StatementTimes times) {}

  private record Text(String schema, String sql, boolean ansiQuotes, boolean noBackslashEscapes) {}

  private final Map<Text, StatementDigest> digests = new ConcurrentHashMap<>();
  private final Map<StatementDigest, DigestCounters> totals = new ConcurrentHashMap<>();

  /** Like {@link StatementDigest#of}, but does not scan a recently seen text again. */
  public StatementDigest digest(String schema, String sql, LexerOptions options) {
    if (sql.length() > MAX_CACHED_LENGTH) {
      return StatementDigest.of(schema, sql, options);
    }
    Text text = new Text(schema, sql, options.ansiQuotes(), options.noBackslashEscapes());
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
    DigestCounters entry = totals.get(digest);
    if (entry == null) {
      entry = insert(digest);
    }
    entry.add(cost, outcome);
  }

  public void reset() {
    totals.clear();
  }

  public List<DigestTotals> all() {
    return totals.values().stream().flatMap(entry -> entry.totals().stream()).toList();
  }

  private synchronized DigestCounters insert(StatementDigest digest) {
    if (totals.size() >= MAX_DIGESTS) {
      all().stream()
          .sorted(BY_TIME)
          .limit(MAX_DIGESTS / 2)
          .forEach(entry -> totals.remove(entry.digest()));
    }
    return totals.computeIfAbsent(digest, DigestCounters::new);
  }

  /** The digests with the most total time, in descending order. */
  public List<Summary> top(int limit) {
    return all().stream()
        .sorted(BY_TIME.reversed())
        .limit(limit)
        .map(DigestTable::summary)
        .toList();
  }

  private static Summary summary(DigestTotals entry) {
    return new Summary(
        entry.digest().schema(),
        entry.digest().text(),
        entry.calls(),
        entry.errors(),
        entry.totalNanos(),
        entry.maxNanos(),
        entry.rowsExamined(),
        entry.digest().hash(),
        entry.times());
  }
}
