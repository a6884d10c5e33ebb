package io.polarj.engine.replay;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Reads durable redo while the log writer runs. */
public final class DurableRedo {
  private static final int READ_ATTEMPTS = 20;

  private DurableRedo() {}

  /**
   * Passes whole groups to the consumer until {@code maxBytes} is reached. Returns true if no group
   * that ends at or below {@code durableLsn} is left. Throws {@code Corruption} if the redo is
   * damaged or has been removed.
   */
  public static boolean read(
      RedoCursor reader, long durableLsn, long maxBytes, Consumer<RedoGroup> consumer)
      throws IOException {
    long start = reader.lsn();
    while (reader.lsn() < durableLsn) {
      if (reader.lsn() - start >= maxBytes) {
        return false;
      }
      RedoGroup group = next(reader, durableLsn);
      if (group == null) {
        break;
      }
      consumer.accept(group);
    }
    return true;
  }

  private static RedoGroup next(RedoCursor reader, long durableLsn) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return reader.nextBelowDurable(durableLsn);
      } catch (EngineException.Corruption e) {
        if (attempt == READ_ATTEMPTS) {
          throw e;
        }
        LockSupport.parkNanos(1_000_000L); // The writer may be rewriting the last block.
      }
    }
  }
}
