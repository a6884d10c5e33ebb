package io.polarj.sql.session.spill;

import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.session.EvalSettings;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.SessionStatistics;
import io.polarj.sql.session.monitor.StatusCounter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The memory and temporary files of one statement, cursor or parallel worker. Operators release
 * theirs when they close; closing this object releases whatever an error left behind. One thread at
 * a time.
 */
public final class StatementMemory implements AutoCloseable {
  /** Memory comes from the connection in steps, so that most rows take no lock. */
  private static final long STEP_BYTES = 32 << 10;

  /** A buffer may reach this size however busy the pool is. */
  private static final long GUARANTEED_BYTES = 64 << 10;

  /** A cursor can stay open for long, so it keeps little in memory. */
  private static final long CURSOR_BYTES = 1 << 20;

  /** Something that must not outlive the statement, such as a temporary file. */
  public interface Resource {
    void close();
  }

  private final ConnectionMemory connection;
  private final EvalSettings settings;

  /** Both null if the collections cannot spill. */
  private final SpillSpace space;

  private final SessionStatistics statistics;
  private final long bufferLimitBytes;
  private Set<Resource> resources;
  private long takenBytes;
  private long usedBytes;
  private long spills;
  private boolean closed;

  private StatementMemory(
      ConnectionMemory connection,
      EvalSettings settings,
      SpillSpace space,
      SessionStatistics statistics,
      long bufferLimitBytes) {
    this.connection = connection;
    this.space = space;
    this.settings = settings;
    this.statistics = statistics;
    this.bufferLimitBytes = bufferLimitBytes;
  }

  public static StatementMemory ofStatement(SpillSpace space, Session session) {
    return new StatementMemory(
        session.memory(),
        session,
        space,
        session.statistics(),
        session.variable(QueryVariables.WORK_MEMORY));
  }

  public static StatementMemory ofCursor(SpillSpace space, Session session) {
    return new StatementMemory(
        session.memory(),
        session,
        space,
        session.statistics(),
        Math.min(CURSOR_BYTES, session.variable(QueryVariables.WORK_MEMORY)));
  }

  /** For expressions that run outside a statement's plan. It never spills and needs no closing. */
  public static StatementMemory unlimited(EvalSettings settings) {
    return new StatementMemory(ConnectionMemory.unlimited(), settings, null, null, Long.MAX_VALUE);
  }

  /** Like {@link #unlimited}, for work without a session that may be given up at this size. */
  public static StatementMemory ofAtMost(long bytes) {
    return new StatementMemory(
        new ConnectionMemory(new MemoryPool(bytes)), null, null, null, bytes);
  }

  /** A separate account for a parallel worker. A collection that would spill fails instead. */
  public StatementMemory fork(EvalSettings workerSettings) {
    return new StatementMemory(connection, workerSettings, null, null, bufferLimitBytes);
  }

  public Reservation newReservation() {
    return new Reservation(this);
  }

  public long usedBytes() {
    return usedBytes;
  }

  /** How many times a collection has moved to disk. */
  public long spills() {
    return spills;
  }

  boolean tryUse(long bytes, long bufferBytes) {
    if (bufferBytes > bufferLimitBytes) {
      return false;
    }
    if (bufferBytes > GUARANTEED_BYTES && usedBytes + bytes > takenBytes) {
      long more = shortfall(bytes);
      if (!connection.tryTakeSpillable(more, bufferBytes)) {
        return false;
      }
      takenBytes += more;
    }
    use(bytes);
    return true;
  }

  /** For buffers, whose error is 1038 if the pool is full. */
  void use(long bytes) {
    try {
      useForValue(bytes);
    } catch (SqlException e) {
      throw e.error() == SqlError.GLOBAL_CONNECTION_MEMORY_LIMIT
          ? SqlError.OUT_OF_SORTMEMORY.with()
          : e;
    }
  }

  void useForValue(long bytes) {
    if (closed) {
      throw new IllegalStateException("the statement has ended");
    }
    if (usedBytes + bytes > takenBytes) {
      long more = shortfall(bytes);
      if (!connection.tryTake(more)) {
        throw connection.refusal(more);
      }
      takenBytes += more;
    }
    usedBytes += bytes;
  }

  private long shortfall(long bytes) {
    return Math.max(STEP_BYTES, usedBytes + bytes - takenBytes);
  }

  void release(long bytes) {
    usedBytes -= bytes;
    if (!closed && takenBytes - usedBytes > 2 * STEP_BYTES) {
      connection.release(takenBytes - usedBytes - STEP_BYTES);
      takenBytes = usedBytes + STEP_BYTES;
    }
  }

  /** Closes the resource at the end of the statement, unless it is unregistered before. */
  public void register(Resource resource) {
    if (resources == null) {
      resources = new HashSet<>();
    }
    resources.add(resource);
  }

  public void unregister(Resource resource) {
    resources.remove(resource);
  }

  /** Registers a collection that is about to create files. */
  SpillSpace beginSpill(Resource collection) {
    if (space == null) {
      throw SqlError.OUT_OF_SORTMEMORY.with();
    }
    statistics.increment(StatusCounter.POLARJ_SPILLS);
    register(collection);
    spills++;
    return space;
  }

  /** Does nothing in a parallel worker. */
  void count(StatusCounter counter) {
    if (statistics != null) {
      statistics.increment(counter);
    }
  }

  void countMerge() {
    statistics.increment(StatusCounter.SORT_MERGE_PASSES);
  }

  void checkInterrupted() {
    settings.checkInterrupted();
  }

  @Override
  public void close() {
    RuntimeException failure = null;
    for (Resource resource : resources == null ? List.<Resource>of() : List.copyOf(resources)) {
      try {
        resource.close();
      } catch (RuntimeException e) {
        if (failure != null) {
          e.addSuppressed(failure);
        }
        failure = e;
      }
    }
    if (takenBytes > 0) {
      connection.release(takenBytes);
    }
    takenBytes = 0;
    closed = true;
    if (failure != null) {
      throw failure;
    }
  }
}
