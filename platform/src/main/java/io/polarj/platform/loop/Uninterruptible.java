package io.polarj.platform.loop;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Waits that an interrupt does not end. The thread keeps its interrupt status. */
@NullMarked
public final class Uninterruptible {
  /** A blocking call, which may return early. */
  public interface Wait {
    void block() throws InterruptedException;
  }

  private Uninterruptible() {}

  public static void waitWhile(BooleanSupplier condition, Wait wait) {
    boolean interrupted = false;
    while (condition.getAsBoolean()) {
      try {
        wait.block();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  public static void join(Thread thread) {
    waitWhile(thread::isAlive, thread::join);
  }

  /** Unlike {@link ExecutorService#close}, passes no interrupt on: it would close file channels. */
  public static void awaitTermination(ExecutorService threads) {
    waitWhile(() -> !threads.isTerminated(), () -> threads.awaitTermination(1, TimeUnit.MINUTES));
  }
}
