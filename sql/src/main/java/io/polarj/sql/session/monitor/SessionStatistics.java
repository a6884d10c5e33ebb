package io.polarj.sql.session.monitor;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.context.StatusCounts;
import io.polarj.sql.lex.LexerOptions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A session's counters, and the cost of the statement that its client sent last. Used by the
 * connection's thread, except for {@link #counters}, {@link #running} and {@link #internal}.
 */
public final class SessionStatistics implements StatusCounts {
  /**
   * What one statement took, including the statements that it ran.
   *
   * @param lockNanos the wait for row locks
   * @param times null in the report of a node of release 0.6
   */
  public record Cost(
      long nanos, long lockNanos, long rowsSent, long rowsExamined, StatementTimes times) {}

  private final Counters counters = new Counters();
  private final AtomicBoolean running = new AtomicBoolean();
  private final StatementTimer timer = new StatementTimer();
  private Counters atReset = new Counters();
  private final List<PreparedSource> preparedStatements = new CopyOnWriteArrayList<>();
  private volatile boolean internal;
  private String compression = "";
  private int compressionLevel;
  private String text;
  private Explainable plan;
  private String digestedText;
  private StatementDigest lastDigest;
  private long startNanos;
  private long sentBefore;
  private long examinedBefore;
  private long tableScansBefore;
  private long slowBefore;

  @Override
  public void increment(StatusCounter counter) {
    counters.add(counter, 1);
  }

  @Override
  public void add(StatusCounter counter, long amount) {
    counters.add(counter, amount);
  }

  public void addPreparedSource(PreparedSource source) {
    preparedStatements.add(source);
  }

  public long preparedStatements() {
    return preparedStatements.stream().mapToLong(PreparedSource::count).sum();
  }

  /** Thread-safe. */
  public Stream<PreparedSource.Statement> listPreparedStatements() {
    return preparedStatements.stream().flatMap(source -> source.list().stream());
  }

  /** Records the protocol compression of the client. */
  public void compression(String algorithm, int level) {
    compression = algorithm;
    compressionLevel = level;
  }

  /** Empty without compression. */
  public String compression() {
    return compression;
  }

  public int compressionLevel() {
    return compressionLevel;
  }

  public StatementTimer timer() {
    return timer;
  }

  @Override
  public <T> T runAsWorker(Supplier<T> part) {
    return timer.runAsWorker(part);
  }

  public void begin(String sql) {
    increment(StatusCounter.QUESTIONS);
    running.setOpaque(true);
    text = sql;
    sentBefore = counters.get(StatusCounter.POLARJ_ROWS_SENT);
    examinedBefore = counters.get(StatusCounter.POLARJ_ROWS_EXAMINED);
    tableScansBefore = counters.get(StatusCounter.POLARJ_TABLE_SCANS);
    slowBefore = counters.get(StatusCounter.SLOW_QUERIES);
    startNanos = System.nanoTime();
    timer.begin(startNanos);
  }

  /** Whether the latest statement has read a table without an index. */
  public boolean scannedTable() {
    return counters.get(StatusCounter.POLARJ_TABLE_SCANS) != tableScansBefore;
  }

  /** Whether the latest statement has ended, and counts as a slow query. */
  public boolean wasSlow() {
    return counters.get(StatusCounter.SLOW_QUERIES) != slowBefore;
  }

  /** Takes the plan cache's text for {@code sql}. That text repeats, so its digest is cached. */
  public void parameterized(String sql, String planText) {
    if (sql.equals(text)) {
      text = planText;
    }
  }

  /** The digest of a statement's text. The rules and the totals share one scan of a long text. */
  public StatementDigest digest(DigestTable table, String schema, String sql, LexerOptions lexer) {
    if (!sql.equals(digestedText) || !Objects.equals(schema, lastDigest.schema())) {
      lastDigest = table.digest(schema, sql, lexer);
      digestedText = sql;
    }
    return lastDigest;
  }

  public void runs(Explainable statementPlan) {
    plan = statementPlan;
  }

  /** The plan of the latest statement; empty if it had none. */
  public String explain() {
    return plan == null ? "" : plan.explain();
  }

  /** Drops the plan and the text, which an idle session would otherwise keep on the heap. */
  public void forgetPlan() {
    plan = null;
    digestedText = null;
  }

  /** Whether the latest statement was a successful request of another cluster. */
  public boolean internal() {
    return internal;
  }

  /** The running statement, parameterized if possible. */
  public String text() {
    return text;
  }

  public Cost end(DigestTable table, StatementDigest digest, StatementOutcome outcome) {
    boolean failed = outcome.failed();
    long now = System.nanoTime();
    StatementTimes times = timer.end(now);
    Cost cost =
        new Cost(
            now - startNanos,
            times.rowLockNanos(),
            counters.get(StatusCounter.POLARJ_ROWS_SENT) - sentBefore,
            counters.get(StatusCounter.POLARJ_ROWS_EXAMINED) - examinedBefore,
            times);
    text = null;
    running.setOpaque(false);
    increment(digest.command());
    if (failed) {
      increment(StatusCounter.POLARJ_STATEMENT_ERRORS);
    }
    boolean hidden = !failed && digest.internal();
    if (hidden != internal) {
      internal = hidden;
    }
    if (!hidden) {
      counters.addLatency(cost.nanos());
      table.record(digest, cost, outcome);
    }
    return cost;
  }

  /** Ends a statement that another node will run and record instead. */
  public void abandon() {
    forgetPlan();
    text = null;
    running.setOpaque(false);
  }

  /** Sets the session's values to zero. The node's values keep what the session has counted. */
  public void reset() {
    atReset = counters.copy();
  }

  /** The values in which SHOW SESSION STATUS differs from SHOW GLOBAL STATUS. */
  public Map<String, Long> status() {
    return Stream.of(StatusCounter.values())
        .filter(StatusCounter::perSession)
        .collect(
            Collectors.toMap(
                StatusCounter::variableName,
                counter -> counters.get(counter) - atReset.get(counter)));
  }

  Counters counters() {
    return counters;
  }

  boolean running() {
    return running.getOpaque();
  }
}
