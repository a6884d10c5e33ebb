package io.polarj.sql.memory;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The memory that all connections of a process share. Sizes are estimates. Thread-safe.
 *
 * <p>Buffers that can spill compete for half of the limit, and any other request may fill three
 * quarters. The next eighth is open to connections that hold little, and the last one only to users
 * whose connections together hold little. A greedy connection therefore cannot starve the others of
 * its user, and a user with any number of greedy connections cannot starve other users, or their
 * buffers. While the heap is full although the pool is not, only those last two eighths are open.
 */
@NullMarked
public final class MemoryPool {
  /** The database nodes of one process share it. */
  public static final MemoryPool HEAP = ofProcess();

  /** "Little" is the limit divided by these numbers. */
  private static final int MODEST_CONNECTION_DIVISOR = 512;

  private static final int MODEST_USER_DIVISOR = 16;

  private final long limitBytes;
  private final BooleanSupplier heapFull;
  private final Map<String, Long> bytesByUser = new HashMap<>();
  private long usedBytes;

  public MemoryPool(long limitBytes) {
    this(limitBytes, () -> false);
  }

  MemoryPool(long limitBytes, BooleanSupplier heapFull) {
    this.limitBytes = limitBytes;
    this.heapFull = heapFull;
  }

  /** A new pool with two thirds of this process's heap, which shrinks when the heap is full. */
  public static MemoryPool ofProcess() {
    return new MemoryPool(limitBeside(0), HeapGuard.PROCESS::isFull);
  }

  boolean isHeapFull() {
    return heapFull.getAsBoolean();
  }

  /** Two thirds of the heap that remains beside that many bytes of other data. */
  public static long limitBeside(long otherBytes) {
    return Math.max(0, Runtime.getRuntime().maxMemory() - otherBytes) / 3 * 2;
  }

  public long limitBytes() {
    return limitBytes;
  }

  public synchronized long usedBytes() {
    return usedBytes;
  }

  /** Takes bytes for a connection that would then have {@code connectionBytes}. */
  synchronized boolean tryTake(String user, long bytes, long connectionBytes, long limit) {
    boolean modest = connectionBytes <= limit / MODEST_CONNECTION_DIVISOR;
    boolean modestUser = isModest(user, bytes, limit);
    int sixteenths = modestUser ? (modest ? 16 : 15) : (modest ? 14 : 12);
    return (modest || modestUser || !isHeapFull())
        && takeWithin(user, bytes, limit / 16 * sixteenths);
  }

  /**
   * Takes bytes for a buffer that would then have {@code bufferBytes}, unless it would be larger
   * than what remains. The first buffer therefore leaves half for later ones.
   */
  synchronized boolean tryTakeSpillable(String user, long bytes, long bufferBytes, long limit) {
    long ceiling = isModest(user, bytes, limit) ? limit / 16 * 15 : limit / 2;
    return !isHeapFull() && takeWithin(user, bytes, ceiling - bufferBytes);
  }

  private boolean isModest(String user, long moreBytes, long limit) {
    return bytesByUser.getOrDefault(user, 0L) + moreBytes <= limit / MODEST_USER_DIVISOR;
  }

  private boolean takeWithin(String user, long bytes, long ceiling) {
    if (usedBytes + bytes > ceiling) {
      return false;
    }
    add(user, bytes);
    return true;
  }

  /** Counts bytes without a check. A negative number releases them. */
  synchronized void add(String user, long bytes) {
    usedBytes += bytes;
    bytesByUser.merge(user, bytes, Long::sum);
    bytesByUser.remove(user, 0L);
  }
}
