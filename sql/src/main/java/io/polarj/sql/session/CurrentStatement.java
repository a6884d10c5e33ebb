package io.polarj.sql.session;

import io.polarj.platform.clock.Clock;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.StatementHeap;
import io.polarj.sql.metadata.account.Passwords;
import io.polarj.sql.plan.estimate.Corrections;
import io.polarj.sql.session.cpu.ProcessorShare;
import io.polarj.sql.session.monitor.StatementDigest;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The statement that a session is running: its text, start time, deadline and KILL flags. Other
 * threads may call {@link #kill}, {@link #runner}, {@link #digest} and {@link #process}.
 */
public final class CurrentStatement {
  /** A statement that is planned in fewer steps is checked only when it runs. */
  private static final int UNCHECKED_STEPS = 1000;

  private static final int STEPS_PER_CHECK = 8;

  private final Clock clock;
  private final StatementHeap heap;
  private final Allocation planning;
  private final Allocation lists;
  private final Deque<String> enclosing = new ArrayDeque<>();
  private final ProcessorShare processor = new ProcessorShare();
  private volatile String text;
  private volatile String waitState;
  private volatile boolean waitsForProcessor;
  private volatile Thread runner;
  private volatile long sinceMillis;
  private volatile boolean statementKilled;
  private volatile boolean connectionKilled;
  private BooleanSupplier clientGone = () -> false;
  private boolean released;
  private Instant time = Instant.EPOCH;
  private boolean timeIsSet;
  private long id;
  private long steps;
  private boolean timed;
  private long timedSinceNanos;
  private boolean hasDeadline;
  private long deadlineNanos;
  private StatementAttributes attributes;
  private Corrections corrections = Corrections.NONE;

  CurrentStatement(ConnectionMemory memory, StatementHeap heap, Clock clock) {
    this.heap = heap;
    this.clock = clock;
    this.planning = memory.allocate();
    this.lists = memory.allocate();
    this.sinceMillis = clock.wallMillis();
  }

  /** Begins a statement. A nested one keeps the deadline and the KILL flag of the outermost one. */
  void begin(String sql) {
    if (text != null) {
      enclosing.push(text);
    } else {
      runner = Thread.currentThread();
      statementKilled = false;
      processor.statementStarted();
      heap.begin();
      steps = 0;
      id++;
    }
    text = sql;
  }

  /** Fixes NOW() at {@code fixedSeconds}, or at the clock's time if that is zero. */
  void fixTime(BigDecimal fixedSeconds) {
    Instant now = clock.wallTime();
    sinceMillis = now.toEpochMilli();
    timeIsSet = fixedSeconds.signum() != 0;
    time = timeIsSet ? Instant.EPOCH.plusNanos(fixedSeconds.movePointRight(9).longValue()) : now;
  }

  /** Like {@link #fixTime}, until the returned action runs. */
  public Runnable overrideTime(BigDecimal fixedSeconds) {
    Instant ownTime = time;
    boolean wasSet = timeIsSet;
    fixTime(fixedSeconds);
    return () -> {
      time = ownTime;
      timeIsSet = wasSet;
    };
  }

  /** Whether NOW() comes from SET timestamp instead of the clock. */
  boolean timeIsSet() {
    return timeIsSet;
  }

  void end() {
    text = enclosing.poll();
    if (text == null) {
      heap.end();
      runner = null;
      planning.close();
      lists.close();
      processor.release();
      timed = false;
      hasDeadline = false;
      sinceMillis = clock.wallMillis();
    }
  }

  /** Restarts the idle time of the process list, for a command that may run no statement. */
  public void commandReceived() {
    sinceMillis = clock.wallMillis();
  }

  public void watchClient(BooleanSupplier gone) {
    clientGone = gone;
  }

  /** Whether nobody waits for the reply any more. Costs a system call. */
  public boolean abandoned() {
    return clientGone.getAsBoolean();
  }

  /** Between statements, shows one that a replica runs for this session. Null ends that. */
  public void runsElsewhere(String node, String sql, long elapsedMillis) {
    text = sql;
    waitState = sql == null ? null : "executing on " + node;
    sinceMillis = clock.wallMillis() - elapsedMillis;
  }

  /**
   * Counts the memory for parsing and planning until the outermost statement ends. The largest
   * estimate holds, because the stages estimate the same trees. Throws if there is no memory.
   */
  public void plansWith(long bytes) {
    if (bytes > Math.max(planning.bytes(), ConnectionMemory.GUARANTEED_BYTES)) {
      planning.resize(bytes);
    }
  }

  /** Plans the running statement again, with what its execution has counted. */
  public <T> T planWith(Corrections counted, Supplier<T> planner) {
    corrections = counted;
    try {
      return planner.get();
    } finally {
      corrections = Corrections.NONE;
    }
  }

  /** Whether this is within {@link #planWith}. */
  public boolean plansAgain() {
    return corrections != Corrections.NONE;
  }

  public Corrections corrections() {
    return corrections;
  }

  /** The steps of parsing and planning of the latest outermost statement. */
  public long steps() {
    return steps;
  }

  /** Counts the largest of the statement's {@link LockLists}. Throws if there is no memory. */
  void lists(long bytes) {
    lists.resize(Math.max(lists.bytes(), bytes));
  }

  /** Sets the query attributes of the command, which may be null. */
  public void attributes(StatementAttributes sent) {
    attributes = sent;
  }

  /** Every command, such as a ping, restarts the idle time that the process list shows. */
  public void commandEnded() {
    attributes = null;
    sinceMillis = clock.wallMillis();
  }

  /** The value of a query attribute, or null. */
  public String attribute(String name) {
    return attributes == null ? null : attributes.text(name);
  }

  public void waitState(String state) {
    waitState = state;
  }

  /** Shows the prepared statement in place of the running EXECUTE, as MySQL does. */
  public void text(String sql) {
    text = sql;
  }

  /** The text of the innermost statement, or null between statements. */
  public String text() {
    return text;
  }

  /** Empty between statements. */
  Optional<StatementDigest> digest() {
    return Optional.ofNullable(text).map(StatementDigest::inUnknownMode);
  }

  /** The number of the outermost statement among those that the session has run on this node. */
  public long id() {
    return id;
  }

  Instant time() {
    return time;
  }

  /** The thread that runs the statement, or null between statements. */
  Thread runner() {
    return runner;
  }

  /**
   * Zero means no limit. The time counts from the statement's first limit. Only the outermost
   * statement sets one.
   */
  public void limitTime(long millis) {
    if (runner == null || !enclosing.isEmpty()) {
      return;
    }
    hasDeadline = millis > 0;
    if (hasDeadline && !timed) {
      timed = true;
      timedSinceNanos = clock.nanoTime();
    }
    deadlineNanos = timedSinceNanos + millis * 1_000_000;
  }

  /** The time until max_execution_time ends the statement; Long.MAX_VALUE without a limit. */
  public long remainingNanos() {
    return hasDeadline ? deadlineNanos - clock.nanoTime() : Long.MAX_VALUE;
  }

  /** Counts a step of parsing or planning, and throws after KILL or the deadline. */
  public void step() {
    if (++steps > UNCHECKED_STEPS && steps % STEPS_PER_CHECK == 0 && runner != null) {
      checkInterrupted();
    }
  }

  /**
   * The periodic check of a loop that computes. It may wait while other statements use the CPUs, or
   * while the heap is nearly full.
   */
  void checkInterrupted() {
    checkKilled();
    if (runner != null) {
      heap.check();
    }
    if (Thread.currentThread() == runner && processor.needsSlice()) {
      try {
        processor.awaitSlice(this::waitingForProcessor);
      } finally {
        waitsForProcessor = false;
      }
    }
  }

  void beforeLongStep() {
    if (Thread.currentThread() == runner) {
      processor.forfeitFreeTime();
    }
    checkInterrupted();
  }

  private void waitingForProcessor() {
    waitsForProcessor = true;
    checkKilled();
  }

  /** The periodic check of a wait. It never blocks, so the caller may hold a mutex. */
  void checkKilled() {
    if (hasDeadline && clock.nanoTime() - deadlineNanos > 0) {
      throw SqlError.QUERY_TIMEOUT.with();
    }
    if (killed()) {
      throw SqlError.QUERY_INTERRUPTED.with();
    }
  }

  /** Replaces the error of KILL if it was the guard of the heap that interrupted the statement. */
  public SqlException explained(SqlException error) {
    StatementHeap.Verdict verdict = heap.verdict();
    return verdict != null && error.error() == SqlError.QUERY_INTERRUPTED
        ? SqlError.HEAP_FULL.with(verdict.text())
        : error;
  }

  public boolean killed() {
    return statementKilled || connectionKilled;
  }

  void kill(boolean connection) {
    if (connection) {
      connectionKilled = true;
    }
    statementKilled = true;
  }

  /** COMMIT RELEASE and ROLLBACK RELEASE: closes the connection after the current reply. */
  public void disconnectAfterReply() {
    released = true;
    kill(true);
  }

  /** Whether the connection has been killed, so that the current reply must not be sent. */
  public boolean disconnectsBeforeReply() {
    return connectionKilled && !released;
  }

  public boolean connectionKilled() {
    return connectionKilled;
  }

  private String state() {
    return waitsForProcessor
        ? "Waiting for a processor"
        : Objects.requireNonNullElse(waitState, "executing");
  }

  ProcessInfo process(long connectionId, String account, String schema, ConnectionMemory memory) {
    String running = text;
    int at = account.lastIndexOf('@');
    return new ProcessInfo(
        connectionId,
        at < 0 ? account : account.substring(0, at),
        at < 0 ? "" : account.substring(at + 1),
        schema,
        running == null ? "Sleep" : "Query",
        Math.max(0, (clock.wallMillis() - sinceMillis) / 1000),
        running == null ? "" : state(),
        running == null ? null : Passwords.redact(running, ProcessInfo.SHORT_TEXT_LENGTH),
        memory.usedBytes(),
        memory.maxBytes());
  }
}
