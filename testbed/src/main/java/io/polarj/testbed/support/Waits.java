package io.polarj.testbed.support;

import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Polling with a {@link Deadline}. */
@NullMarked
public final class Waits {
  public static final Duration LIMIT = Duration.ofMinutes(4);

  private static final Duration POLL = Duration.ofMillis(10);
  private static final Duration RETRY = Duration.ofMillis(250);

  private Waits() {}

  public static void until(Supplier<String> failure, BooleanSupplier condition) {
    until(failure, POLL, condition);
  }

  public static void until(Supplier<String> failure, Duration poll, BooleanSupplier condition) {
    within(LIMIT, failure, poll, condition);
  }

  public static void within(
      Duration limit, Supplier<String> failure, Duration poll, BooleanSupplier condition) {
    Deadline deadline = new Deadline(limit);
    while (!condition.getAsBoolean()) {
      if (deadline.hasPassed()) {
        throw new StartException(failure.get());
      }
      LockSupport.parkNanos(poll.toNanos());
    }
  }

  /** The first view of the topology that meets the condition. */
  public static TopologyView forView(
      TopologyConnection topology, Predicate<TopologyView> condition, String failure) {
    Deadline deadline = new Deadline(LIMIT);
    while (true) {
      Optional<TopologyView> view = topology.within(condition, RETRY);
      if (view.isPresent()) {
        return view.get();
      }
      if (deadline.hasPassed()) {
        throw new StartException(failure + "; see the cluster's log");
      }
    }
  }

  /** Returns whether the condition has held within the limit. */
  public static boolean atMost(Duration limit, Duration poll, BooleanSupplier condition) {
    long end = System.nanoTime() + limit.toNanos();
    until(
        () -> "interrupted", poll, () -> condition.getAsBoolean() || System.nanoTime() - end >= 0);
    return condition.getAsBoolean();
  }

  /** Repeats the action while it throws a {@link StartException}. */
  public static <T> T retry(String failure, Supplier<T> action) {
    Deadline deadline = new Deadline(LIMIT);
    while (true) {
      try {
        return action.get();
      } catch (StartException e) {
        if (deadline.hasPassed()) {
          throw new StartException(failure + ": " + e.getMessage(), e);
        }
        LockSupport.parkNanos(RETRY.toNanos());
      }
    }
  }

  public static void retry(String failure, Runnable action) {
    var _ =
        retry(
            failure,
            () -> {
              action.run();
              return true;
            });
  }

  public static void pause(Duration duration) {
    long end = System.nanoTime() + duration.toNanos();
    until(() -> "interrupted", () -> System.nanoTime() - end >= 0);
  }
}
