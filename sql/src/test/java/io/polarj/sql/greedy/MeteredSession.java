package io.polarj.sql.greedy;

import com.sun.management.ThreadMXBean;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.clock.Clock;
import io.polarj.sql.dispatch.StatementExecutor;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import io.polarj.sql.session.TestSessions;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A session that measures how long its statements ignore KILL and max_execution_time. A statement
 * with a deadline reads the session's clock at each check for both, so one run shows the longest
 * delay that either could have had. Delays are in the thread's CPU time, which does not depend on
 * the machine's load.
 */
@NullMarked
final class MeteredSession implements AutoCloseable {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /**
   * The longest delay that a test accepts. A campaign checks the documented limit. The slice in CI
   * must pass on any machine, so it fails only for steps that are far longer, such as quadratic
   * ones.
   */
  static final Duration MAX_DELAY =
      Duration.ofMillis(Boolean.getBoolean("polarj.campaign") ? 500 : 5_000);

  /** The clock also advances by this share of the real time, so that a wait ends. */
  private static final int REAL_TIME_DIVISOR = 16;

  /** How a statement is ended once it has used its time. */
  enum Ending {
    KILL(1317),
    DEADLINE(3024);

    final int error;

    Ending(int error) {
      this.error = error;
    }
  }

  /**
   * @param hasValue whether it returned a value other than NULL
   * @param delay the longest time between two checks, or from the interruption to the end
   * @param uncheckedBytes the most that it allocated between two checks
   */
  record Outcome(
      @Nullable SqlException error, boolean hasValue, Duration delay, long uncheckedBytes) {
    int code() {
      return error == null ? 0 : error.code();
    }
  }

  private final PrimaryEngine engine;
  private final Session session;
  private final StatementExecutor executor;
  private @Nullable Meter meter;

  MeteredSession(Path directory) throws IOException {
    engine =
        StoredDatabase.create(
            new LocalFileSystem(directory, false),
            new EngineConfig(32L << 20, 8L << 20, 16 << 20, 64L << 20, 75, 5));
    engine.createSchema("test");
    session =
        TestSessions.open(
            new SessionServices(
                engine, new GlobalVariables(), new SessionRegistry(), new CpuClock(), 0),
            /* readOnlyPort= */ false);
    executor = new StatementExecutor(new SqlEngine(engine, ServerInfo.NONE), session);
    run("SET polarj_parallel_degree = 1");
  }

  /** Includes the classes of the operators of all plans so far. */
  Set<Class<?>> classesInUse() {
    return Reachable.classes(executor);
  }

  void run(String sql) {
    executor.execute(sql, new Values());
  }

  /** Runs a SELECT, and interrupts it after that much CPU time. */
  Outcome measure(String select, Duration limit, Ending ending) {
    long millis = ending == Ending.DEADLINE ? limit.toMillis() : Integer.MAX_VALUE;
    String sql = select.replaceFirst("SELECT", "SELECT /*+ MAX_EXECUTION_TIME(" + millis + ") */");
    Values values = new Values();
    SqlException error = null;
    Meter running = new Meter(limit.toNanos(), ending);
    meter = running;
    try {
      executor.execute(sql, values);
    } catch (SqlException e) {
      error = e;
    } finally {
      meter = null;
    }
    running.endInterval();
    return new Outcome(error, values.any, Duration.ofNanos(running.delayNanos), running.maxBytes);
  }

  private static long clockNanos(long cpuNanos) {
    return cpuNanos + System.nanoTime() / REAL_TIME_DIVISOR;
  }

  private final class CpuClock implements Clock {
    @Override
    public long nanoTime() {
      return meter == null ? clockNanos(THREADS.getCurrentThreadCpuTime()) : meter.check();
    }

    @Override
    public long wallMillis() {
      return System.currentTimeMillis();
    }
  }

  private final class Meter {
    private final long limitNanos;
    private final Ending ending;
    private long cpuNanos = THREADS.getCurrentThreadCpuTime();
    private long allocated = THREADS.getCurrentThreadAllocatedBytes();
    private boolean started;
    private long startNanos;
    private boolean interrupted;
    private long overrunNanos;
    private long delayNanos;
    private long maxBytes;

    Meter(long limitNanos, Ending ending) {
      this.limitNanos = limitNanos;
      this.ending = ending;
    }

    long check() {
      endInterval();
      long now = clockNanos(cpuNanos);
      startNanos = started ? startNanos : now;
      started = true;
      interrupted = now - startNanos > limitNanos;
      if (interrupted && ending == Ending.KILL) {
        TestSessions.kill(session, /* connection= */ false);
      }
      return now;
    }

    void endInterval() {
      long nanos = THREADS.getCurrentThreadCpuTime() - cpuNanos;
      long bytes = THREADS.getCurrentThreadAllocatedBytes() - allocated;
      cpuNanos += nanos;
      allocated += bytes;
      overrunNanos += interrupted ? nanos : 0;
      delayNanos = Math.max(delayNanos, Math.max(nanos, overrunNanos));
      maxBytes = Math.max(maxBytes, bytes);
    }
  }

  private static final class Values implements ResultSink {
    boolean any;

    @Override
    public void columns(List<ResultColumn> columns) {}

    @Override
    public void row(Object[] values) {
      any |= values[0] != null;
    }

    @Override
    public void end() {}

    @Override
    public void ok(long affectedRows, long lastInsertId, String info) {}
  }

  @Override
  public void close() {
    session.close();
    session.memory().close();
    engine.close();
  }
}
