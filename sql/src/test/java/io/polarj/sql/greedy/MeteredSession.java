package io.polarj.sql.greedy;

import static org.assertj.core.api.Assertions.assertThat;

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
 * delay that either could have had. Delays are in units of {@link Work}, and the clock advances
 * with that work, so neither depends on the machine. It needs a {@link CountingJvm}.
 */
@NullMarked
final class MeteredSession implements AutoCloseable {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** The longest delay that a test accepts: the documented half second, on the session's clock. */
  static final long MAX_DELAY = 250_000_000;

  private static final int NANOS_PER_UNIT = 2;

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
   * @param delay the most work between two checks, or from the interruption to the end
   * @param uncheckedBytes the most that it allocated between two checks
   */
  record Outcome(@Nullable SqlException error, boolean hasValue, long delay, long uncheckedBytes) {
    int code() {
      return error == null ? 0 : error.code();
    }
  }

  private final PrimaryEngine engine;
  private final Session session;
  private final StatementExecutor executor;
  private @Nullable Meter meter;
  private long longestDelay;

  MeteredSession(Path directory) throws IOException {
    engine =
        StoredDatabase.create(
            new LocalFileSystem(directory, false),
            new EngineConfig(32L << 20, 8L << 20, 16 << 20, 64L << 20, 75, 5));
    engine.createSchema("test");
    session =
        TestSessions.open(
            new SessionServices(
                engine, new GlobalVariables(), new SessionRegistry(), new WorkClock(), 0),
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

  /** Runs a SELECT, and interrupts it after that much time on the session's clock. */
  Outcome measure(String select, Duration limit, Ending ending) {
    // Only the top-level SELECT takes the hint. Without a deadline, the meter sees no check.
    assertThat(select).startsWith("SELECT");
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
    longestDelay = Math.max(longestDelay, running.delay);
    return new Outcome(error, values.any, running.delay, running.maxBytes);
  }

  long longestDelay() {
    return longestDelay;
  }

  private static long clockNanos() {
    return Work.units() * NANOS_PER_UNIT + Work.parkedNanos();
  }

  private final class WorkClock implements Clock {
    @Override
    public long nanoTime() {
      return meter == null ? clockNanos() : meter.check();
    }

    @Override
    public long wallMillis() {
      return System.currentTimeMillis();
    }
  }

  private final class Meter {
    private final long limitNanos;
    private final Ending ending;
    private long units = Work.units();
    private long allocated = THREADS.getCurrentThreadAllocatedBytes();
    private boolean started;
    private long startNanos;
    private boolean interrupted;
    private long overrun;
    private long delay;
    private long maxBytes;

    Meter(long limitNanos, Ending ending) {
      this.limitNanos = limitNanos;
      this.ending = ending;
    }

    long check() {
      endInterval();
      long now = clockNanos();
      startNanos = started ? startNanos : now;
      started = true;
      interrupted = now - startNanos > limitNanos;
      if (interrupted && ending == Ending.KILL) {
        TestSessions.kill(session, /* connection= */ false);
      }
      return now;
    }

    void endInterval() {
      long bytes = THREADS.getCurrentThreadAllocatedBytes() - allocated;
      allocated += bytes;
      Work.add(bytes / Work.BULK);
      long work = Work.units() - units;
      units += work;
      overrun += interrupted ? work : 0;
      delay = Math.max(delay, Math.max(work, overrun));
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
