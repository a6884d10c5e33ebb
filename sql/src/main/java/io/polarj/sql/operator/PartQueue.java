package io.polarj.sql.operator;

import io.polarj.platform.loop.Uninterruptible;
import io.polarj.sql.context.StatusCounts;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.StoredRowMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a parallel scan, from their split to their consumption in the same order. Pool
 * threads and the session's thread both run parts, so a busy pool never stalls a query. A pool
 * thread never waits for the session. The session's thread makes all calls.
 */
public final class PartQueue<R> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PartQueue.class);
  private static final Executor POOL = newPool();

  /** Its state is guarded by the queue until {@link #poll} returns it. */
  public static final class Part<R> {
    private final Function<Execution, R> task;
    private final Execution worker;
    private boolean started;
    private boolean finished;
    private R result;

    private Part(Function<Execution, R> task, Execution worker) {
      this.task = task;
      this.worker = worker;
    }

    public Execution worker() {
      return worker;
    }

    /** Null if the worker gave up. */
    public R result() {
      return result;
    }

    public void release() {
      result = null;
      worker.memory().close();
    }
  }

  private final int degree;
  private final Execution execution;
  private final ConnectionMemory memory;
  private final StatusCounts statistics;
  private final Deque<Part<R>> parts = new ArrayDeque<>();
  private int poolTasks;
  private volatile boolean closed;

  public PartQueue(int degree, Execution execution) {
    this.degree = degree;
    this.execution = execution;
    this.memory = execution.session().memory();
    this.statistics = execution.session().statistics();
    execution.transaction().beginParallelReads();
  }

  /** Twice the cores, because workers also wait for pages. Idle threads end. */
  private static Executor newPool() {
    int threads = 2 * Runtime.getRuntime().availableProcessors();
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("scan-worker-", 0).factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  public synchronized boolean isFull() {
    return parts.size() >= 2 * degree;
  }

  public synchronized void add(Function<Execution, R> task) {
    parts.add(new Part<>(task, execution.fork(() -> closed)));
    if (poolTasks < degree - 1) {
      poolTasks++;
      POOL.execute(this::work);
    }
  }

  /**
   * Returns the oldest part once it is finished, or null if there is none. A part computes for
   * milliseconds, so the session's thread waits for a processor before it runs or consumes one.
   */
  public Part<R> poll() {
    while (true) {
      execution.settings().beforeLongStep();
      Part<R> next;
      synchronized (this) {
        if (parts.isEmpty() || parts.getFirst().finished) {
          return parts.poll();
        }
        next = claim();
        if (next == null) {
          await(parts.getFirst());
          continue;
        }
      }
      run(next, Supplier::get);
    }
  }

  private void work() {
    for (Part<R> next = claimOrRetire(); next != null; next = claimOrRetire()) {
      run(next, statistics::runAsWorker);
    }
  }

  private synchronized Part<R> claimOrRetire() {
    Part<R> next = claim();
    poolTasks -= next == null ? 1 : 0;
    return next;
  }

  private Part<R> claim() {
    for (Part<R> part : parts) {
      if (!part.started && !closed) {
        part.started = true;
        return part;
      }
    }
    return null;
  }

  private void run(Part<R> part, Function<Supplier<R>, R> measuring) {
    R result = null;
    try {
      result =
          measuring.apply(
              () -> StoredRowMemory.reading(memory, () -> part.task.apply(part.worker)));
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // A real error recurs when the session's thread repeats the part, and is reported there.
      LOG.debug("a worker gave up a part of a scan", e);
    } finally {
      finish(part, result);
    }
  }

  private synchronized void finish(Part<R> part, R result) {
    part.result = result;
    part.finished = true;
    notifyAll();
  }

  /** The wait is short after KILL, because the worker notices it too. */
  private void await(Part<R> part) {
    Uninterruptible.waitWhile(() -> part.started && !part.finished, this::wait);
  }

  /** Cancels the parts and waits for their workers, which must not outlive the snapshot. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      for (Part<R> part : parts) {
        await(part);
        part.release();
      }
      parts.clear();
    }
    execution.transaction().endParallelReads();
  }
}
