package io.polarj.verify.storage.history;

/** One client operation on one 4 KiB block in a history. */
public final class Operation {
  public static final long NEVER = Long.MAX_VALUE;

  public final boolean write;
  public final long epoch;
  public final long invokedNanos;
  public final int block;

  /** The value written or read. A new block holds 0. */
  public long value;

  /** {@link #NEVER} while the outcome is unknown. */
  public long returnedNanos = NEVER;

  public Operation(boolean write, long epoch, int block, long value, long invokedNanos) {
    this.write = write;
    this.epoch = epoch;
    this.block = block;
    this.value = value;
    this.invokedNanos = invokedNanos;
  }

  public boolean known() {
    return returnedNanos != NEVER;
  }

  @Override
  public String toString() {
    String end = known() ? Long.toString(returnedNanos / 1000) : "?";
    return (write ? "write " : "read ") + value + " [" + invokedNanos / 1000 + ".." + end + " us]";
  }
}
