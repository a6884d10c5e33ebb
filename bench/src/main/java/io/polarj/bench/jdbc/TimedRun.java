package io.polarj.bench.jdbc;

import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs one thread per client for the time of a {@link RunPlan} while the calling thread samples
 * their counters. The first error of any client ends the run.
 */
public final class TimedRun implements AutoCloseable {
  /** One simulated user. Used by one thread. */
  public interface Client extends AutoCloseable {
    void runTransaction() throws SQLException, InterruptedException;

    @Override
    void close() throws SQLException;
  }

  /** Accumulates the counters of all clients. */
  public interface Meter {
    /** Discards everything counted so far. */
    void reset();

    /** Adds the interval since the previous call to the totals and returns its progress line. */
    String endInterval(long sinceStartMicros, int second);
  }

  private final List<Client> clients = new ArrayList<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final CountDownLatch ended = new CountDownLatch(1);

  /** Adds a client, which {@link #close} will close. */
  public void add(Client client) {
    clients.add(client);
  }

  /** Waits for {@code time}. Returns false as soon as the run has ended. */
  public boolean pause(Duration time) throws InterruptedException {
    return !ended.await(time.toNanos(), TimeUnit.NANOSECONDS);
  }

  public void run(RunPlan plan, Meter meter, PrintStream out)
      throws SQLException, InterruptedException {
    List<Thread> threads = new ArrayList<>();
    try {
      for (Client client : clients) {
        threads.add(Thread.ofPlatform().name("client-" + threads.size()).start(() -> work(client)));
      }
      measure(plan, meter, out);
    } finally {
      ended.countDown();
      for (Thread thread : threads) {
        thread.join();
      }
    }
    if (failure.get() instanceof SQLException e) {
      throw e;
    }
    if (failure.get() != null) {
      throw new IllegalStateException(failure.get());
    }
  }

  private void measure(RunPlan plan, Meter meter, PrintStream out) throws InterruptedException {
    if (!pause(Duration.ofSeconds(plan.warmupSeconds()))) {
      return;
    }
    meter.reset();
    long start = System.nanoTime();
    int interval = plan.intervalSeconds() == 0 ? plan.seconds() : plan.intervalSeconds();
    int second = 0;
    while (second < plan.seconds()) {
      int step = Math.min(interval, plan.seconds() - second);
      if (!pause(Duration.ofSeconds(step))) {
        return;
      }
      second += step;
      String line = meter.endInterval((System.nanoTime() - start) / 1000, second);
      if (plan.intervalSeconds() != 0) {
        out.println(line);
      }
    }
  }

  private void work(Client client) {
    // A failed client is closed at once, because other clients may be waiting for its locks.
    try (client) {
      while (ended.getCount() > 0) {
        client.runTransaction();
      }
    } catch (SQLException | InterruptedException | RuntimeException | Error e) {
      failure.compareAndSet(null, e);
      ended.countDown();
    }
  }

  @Override
  public void close() throws SQLException {
    for (Client client : clients) {
      client.close();
    }
  }
}
