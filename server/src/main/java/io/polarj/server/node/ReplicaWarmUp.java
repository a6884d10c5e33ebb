package io.polarj.server.node;

import io.polarj.server.role.Await;
import io.polarj.server.route.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a replica's JVM compile the write path before a promotion, by a long {@link
 * PromotionRehearsal}. That takes seconds of CPU time, so it waits until the database has writers.
 *
 * @param appliedLsn empty while the replica does not serve
 * @param neededAfter waits for the given time, and then tells whether to continue
 */
@NullMarked
record ReplicaWarmUp(
    Path scratch, Supplier<OptionalLong> appliedLsn, Predicate<Duration> neededAfter) {
  static final long REDO_BEFORE_START_BYTES = 4 << 20;

  /** The JVM compiles a method after about 256 calls. */
  static final int TRANSACTIONS = 300;

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaWarmUp.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration TRANSACTION_INTERVAL = Duration.ofMillis(25);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

  /** Runs in the background, at most until a promotion. Returns the action that stops it. */
  static Runnable start(Path scratch, DatabaseNode node) {
    CountDownLatch stop = new CountDownLatch(1);
    ReplicaWarmUp warmUp =
        new ReplicaWarmUp(
            scratch,
            node::replicaLsn,
            wait -> !stopsWithin(stop, wait) && !node.accepts(Endpoint.PRIMARY));
    CompletableFuture<Void> ended =
        CompletableFuture.runAsync(
            warmUp::run, Thread.ofPlatform().daemon().name("warm-up")::start);
    return () -> {
      stop.countDown();
      Await.done("stopping the warm-up", ended, STOP_LIMIT);
    };
  }

  private static boolean stopsWithin(CountDownLatch stop, Duration wait) {
    try {
      return stop.await(wait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  /** Returns the number of committed transactions, or 0 after a failure. */
  int run() {
    try {
      if (!awaitWriters()) {
        return 0;
      }
      int committed =
          PromotionRehearsal.run(
              scratch, done -> done < TRANSACTIONS && neededAfter.test(TRANSACTION_INTERVAL));
      LOG.info("the warm-up for a promotion ran {} of {} transactions", committed, TRANSACTIONS);
      return committed;
    } catch (IOException | RuntimeException e) {
      LOG.warn("the warm-up failed, so a promotion will pause writers for longer", e);
      return 0;
    }
  }

  private boolean awaitWriters() {
    long first = Long.MAX_VALUE;
    do {
      OptionalLong lsn = appliedLsn.get();
      if (lsn.isPresent()) {
        first = Math.min(first, lsn.getAsLong());
        if (lsn.getAsLong() - first >= REDO_BEFORE_START_BYTES) {
          return true;
        }
      }
    } while (neededAfter.test(POLL_INTERVAL));
    return false;
  }
}
