package io.polarj.sql.operator;

import io.polarj.engine.api.RowCursor;
import io.polarj.platform.loop.Uninterruptible;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.StoredRowMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a parallel scan, from their split to their consumption in the same order. Pool
 * threads and the session's thread both reduce parts, so a busy pool never stalls a query. A pool
 * thread never waits for the session. The session's thread makes all calls.
 */
final class PartQueue {
  private static final Logger LOG = LoggerFactory.getLogger(PartQueue.class);
  private static final Executor POOL = newPool();

  /** A key range. Its state is guarded by the queue until {@link #poll} returns it. */
  static final class Part {
    private final Supplier<RowCursor> rows;
    private final Execution worker;
    private boolean started;
    private boolean finished;
    private ParallelScan.Result result;

    private Part(Supplier<RowCursor> rows, Execution worker) {
      this.rows = rows;
      this.worker = worker;
    }

    RowCursor open() {
      return rows.get();
    }

    Execution worker() {
      return worker;
    }

    /** Null if the worker gave up. */
    ParallelScan.Result result() {
      return result;
    }

    void release() {
      result = null;
      worker.memory().close();
    }
  }

  private final int degree;
  private final Execution execution;
  private final ConnectionMemory memory;
  private final BiFunction<RowCursor, Execution, ParallelScan.Result> reduce;
  private final Deque<Part> parts = new ArrayDeque<>();
  private int poolTasks;
  private volatile boolean closed;

  PartQueue(
      int degree,
      Execution execution,
      BiFunction<RowCursor, Execution, ParallelScan.Result> reduce) {
    this.degree = degree;
    this.execution = execution;
    this.memory = execution.session().memory();
    this.reduce = reduce;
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

  synchronized boolean isFull() {
    return parts.size() >= 2 * degree;
  }

  synchronized void add(Supplier<RowCursor> rows) {
    parts.add(new Part(rows, execution.fork(() -> closed)));
    if (poolTasks < degree - 1) {
      poolTasks++;
      POOL.execute(this::work);
    }
  }

  /** Returns the oldest part once it is finished, or null if there is none. */
  Part poll() {
    while (true) {
      Part next;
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
      run(next);
    }
  }

  private void work() {
    for (Part next = claimOrRetire(); next != null; next = claimOrRetire()) {
      run(next);
    }
  }

  private synchronized Part claimOrRetire() {
    Part next = claim();
    poolTasks -= next == null ? 1 : 0;
    return next;
  }

  private Part claim() {
    for (Part part : parts) {
      if (!part.started && !closed) {
        part.started = true;
        return part;
      }
    }
    return null;
  }

  private void run(Part part) {
    ParallelScan.Result result = null;
    try {
      result = StoredRowMemory.reading(memory, () -> reduce.apply(part.open(), part.worker));
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // A real error recurs when the session's thread repeats the part, and is reported there.
      LOG.debug("a worker gave up a part of a scan", e);
    } finally {
      finish(part, result);
    }
  }

  private synchronized void finish(Part part, ParallelScan.Result result) {
    part.result = result;
    part.finished = true;
    notifyAll();
  }

  /** The wait is short after KILL, because the worker notices it too. */
  private void await(Part part) {
    Uninterruptible.waitWhile(() -> part.started && !part.finished, this::wait);
  }

  /** Cancels the parts and waits for their workers, which must not outlive the snapshot. */
  void close() {
    synchronized (this) {
      closed = true;
      for (Part part : parts) {
        await(part);
        part.release();
      }
      parts.clear();
    }
    execution.transaction().endParallelReads();
  }
}
