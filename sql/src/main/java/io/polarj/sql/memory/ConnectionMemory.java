package io.polarj.sql.memory;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The memory of one connection: its session's state, its packets and its running statement.
 * Thread-safe, because parallel workers use it too.
 *
 * <p>The first {@link #GUARANTEED_BYTES} do not come from the pool. Small statements therefore
 * touch no shared state, and run however full the pool is.
 */
@NullMarked
public final class ConnectionMemory implements MemoryAccount, AutoCloseable {
  public static final long GUARANTEED_BYTES = 128 << 10;

  private static final long STEP_BYTES = 16 << 10;

  private final MemoryPool pool;
  private final LongSupplier connectionLimit;
  private final LongSupplier globalLimit;
  private String user = "";
  private long usedBytes;
  private long maxBytes;
  private long takenBytes;
  private boolean closed;

  /** {@code globalLimit} can only lower the pool's own limit. */
  public ConnectionMemory(MemoryPool pool, LongSupplier connectionLimit, LongSupplier globalLimit) {
    this.pool = pool;
    this.connectionLimit = connectionLimit;
    this.globalLimit = globalLimit;
  }

  /** Memory that only the pool limits. */
  public ConnectionMemory(MemoryPool pool) {
    this(pool, () -> Long.MAX_VALUE, () -> Long.MAX_VALUE);
  }

  /** Counts, but refuses nothing, and needs no closing. */
  public static ConnectionMemory unlimited() {
    return new ConnectionMemory(new MemoryPool(Long.MAX_VALUE));
  }

  /** Returns an empty allocation. */
  public Allocation allocate() {
    return new Allocation(this);
  }

  /** Returns an allocation of that size, or throws error 4081 or 4082. */
  public Allocation allocate(long bytes) {
    Allocation allocation = allocate();
    allocation.resize(bytes);
    return allocation;
  }

  /** Returns as much of that size as a buffer may have that can spill, or an empty allocation. */
  public Allocation allocateSpillable(long wantedBytes) {
    long bytes = wantedBytes;
    while (bytes > 0 && !tryTakeSpillable(bytes, bytes)) {
      bytes /= 2;
    }
    return new Allocation(this, bytes);
  }

  /** Counts a structure that exists already, whatever the limits are. */
  public synchronized Allocation adopt(long bytes) {
    long more = shortfall(bytes);
    pool.add(user, more);
    count(bytes, more);
    return new Allocation(this, bytes);
  }

  /** Counts this connection towards a user, given as {@code name@host}, from whichever host. */
  public synchronized void user(String nameAndHost) {
    String name = nameAndHost.substring(0, Math.max(0, nameAndHost.lastIndexOf('@')));
    if (takenBytes > 0) {
      pool.add(name, takenBytes);
      pool.add(user, -takenBytes);
    }
    user = name;
  }

  public synchronized String user() {
    return user;
  }

  public synchronized long usedBytes() {
    return usedBytes;
  }

  /** The highest value that {@link #usedBytes} has had. */
  public synchronized long maxBytes() {
    return maxBytes;
  }

  @Override
  public synchronized boolean tryTake(long bytes) {
    long more = shortfall(bytes);
    if (exceedsOwnLimit(bytes)
        || (more > 0 && !pool.tryTake(user, more, usedBytes + bytes, poolLimit()))) {
      return false;
    }
    count(bytes, more);
    return true;
  }

  /** A buffer leaves half of each limit free. */
  @Override
  public synchronized boolean tryTakeSpillable(long bytes, long bufferBytes) {
    long more = shortfall(bytes);
    if (usedBytes + bytes > connectionLimit.getAsLong() / 2
        || (more > 0 && !pool.tryTakeSpillable(user, more, bufferBytes, poolLimit()))) {
      return false;
    }
    count(bytes, more);
    return true;
  }

  @Override
  public synchronized SqlException refusal(long bytes) {
    if (exceedsOwnLimit(bytes)) {
      return SqlError.CONNECTION_MEMORY_LIMIT.with(connectionLimit.getAsLong(), usedBytes, bytes);
    }
    return pool.isHeapFull()
        ? SqlError.HEAP_FULL.with(
            "so this connection gets no more memory. Release variables, statements or locks, retry")
        : SqlError.GLOBAL_CONNECTION_MEMORY_LIMIT.with(poolLimit(), usedBytes, bytes);
  }

  @Override
  public synchronized void release(long bytes) {
    usedBytes -= bytes;
    long surplus = takenBytes - share(usedBytes);
    if (surplus > 0) {
      pool.add(user, -surplus);
      takenBytes -= surplus;
    }
  }

  private boolean exceedsOwnLimit(long bytes) {
    return usedBytes + bytes > connectionLimit.getAsLong();
  }

  private long poolLimit() {
    return Math.min(pool.limitBytes(), globalLimit.getAsLong());
  }

  private long shortfall(long bytes) {
    return closed ? 0 : share(usedBytes + bytes) - takenBytes;
  }

  /** The part of that usage that comes from the pool. */
  private static long share(long bytes) {
    return Math.ceilDiv(Math.max(0, bytes - GUARANTEED_BYTES), STEP_BYTES) * STEP_BYTES;
  }

  private void count(long bytes, long taken) {
    usedBytes += bytes;
    takenBytes += taken;
    maxBytes = Math.max(maxBytes, usedBytes);
  }

  /**
   * Returns everything to the pool, for a connection that has ended. Later calls leave it alone.
   */
  @Override
  public synchronized void close() {
    closed = true;
    pool.add(user, -takenBytes);
    takenBytes = 0;
  }
}
