package io.polarj.verify.storage;

import io.polarj.platform.loop.Uninterruptible;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Runs independent simulations on several threads. */
final class Workers {
  private Workers() {}

  /** Waits for all workers and rethrows the first failure. */
  static void run(int threads, IntConsumer work) {
    List<Thread> started = new ArrayList<>();
    List<Throwable> broken = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      int worker = i;
      Thread thread = new Thread(() -> work.accept(worker), "sim-" + i);
      thread.setUncaughtExceptionHandler((t, error) -> {
        synchronized (broken) {
          broken.add(error);
        }
      });
      thread.start();
      started.add(thread);
    }
    started.forEach(Uninterruptible::join);
    if (!broken.isEmpty()) {
      throw new IllegalStateException("the simulator itself failed", broken.getFirst());
    }
  }
}
