package io.polarj.sql.spill;

import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.context.StatusCounts;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.MemoryAccount;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.metadata.variable.QueryVariables;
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

  private final StatusCounts statistics;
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
      StatusCounts statistics,
      long bufferLimitBytes) {
    this.connection = connection;
    this.space = space;
    this.settings = settings;
    this.statistics = statistics;
    this.bufferLimitBytes = bufferLimitBytes;
  }

  public static StatementMemory ofStatement(SpillSpace space, QueryContext session) {
    return new StatementMemory(
        session.memory(),
        session,
        space,
        session.statistics(),
        session.variable(QueryVariables.WORK_MEMORY));
  }

  public static StatementMemory ofCursor(SpillSpace space, QueryContext session) {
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

  /** An empty allocation for computed values, whose error is 4081 if the pool is full. */
  public Allocation allocate() {
    return new Allocation(new Account(false));
  }

  /** An empty allocation for an operator's buffer, whose error is 1038 if the pool is full. */
  public Allocation allocateBuffer() {
    return new Allocation(new Account(true));
  }

  public long usedBytes() {
    return usedBytes;
  }

  /** How many times a collection has moved to disk. */
  public long spills() {
    return spills;
  }

  private final class Account implements MemoryAccount {
    private final boolean buffer;

    Account(boolean buffer) {
      this.buffer = buffer;
    }

    @Override
    public boolean tryTake(long bytes) {
      if (closed) {
        throw new IllegalStateException("the statement has ended");
      }
      long more = shortfall(bytes);
      if (more > 0 && !connection.tryTake(more)) {
        return false;
      }
      takenBytes += more;
      usedBytes += bytes;
      return true;
    }

    @Override
    public boolean tryTakeSpillable(long bytes, long bufferBytes) {
      if (bufferBytes > bufferLimitBytes) {
        return false;
      }
      long more = bufferBytes > GUARANTEED_BYTES ? shortfall(bytes) : 0;
      if (more > 0 && !connection.tryTakeSpillable(more, bufferBytes)) {
        return false;
      }
      takenBytes += more;
      if (!tryTake(bytes)) {
        throw refusal(bytes);
      }
      return true;
    }

    @Override
    public SqlException refusal(long bytes) {
      SqlException refusal = connection.refusal(shortfall(bytes));
      return buffer && refusal.error() == SqlError.GLOBAL_CONNECTION_MEMORY_LIMIT
          ? SqlError.OUT_OF_SORTMEMORY.with()
          : refusal;
    }

    @Override
    public void release(long bytes) {
      usedBytes -= bytes;
      if (!closed && takenBytes - usedBytes > 2 * STEP_BYTES) {
        connection.release(takenBytes - usedBytes - STEP_BYTES);
        takenBytes = usedBytes + STEP_BYTES;
      }
    }

    /** The bytes that must come from the connection before this many more can be used. */
    private long shortfall(long bytes) {
      long missing = usedBytes + bytes - takenBytes;
      return missing > 0 ? Math.max(STEP_BYTES, missing) : 0;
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
