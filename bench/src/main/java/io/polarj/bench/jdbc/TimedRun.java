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

    /** A counter whose increase per second is the throughput. */
    long progress();

    /** Adds the interval since the previous call to the totals and returns its progress line. */
    String endInterval(long sinceStartMicros, int second);
  }

  /** The work of the calling thread while the clients run. */
  public interface Observer {
    void observe() throws SQLException, InterruptedException;
  }

  private static final Duration SECOND = Duration.ofSeconds(1);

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

  /** Returns the throughput of each measured second. */
  public List<Double> run(RunPlan plan, Warmup warmup, Meter meter, PrintStream out)
      throws SQLException, InterruptedException {
    List<Double> perSecond = new ArrayList<>();
    run(() -> {
      for (int second = 0; !warmup.isOver(second); second++) {
        if (!pause(SECOND)) {
          return;
        }
      }
      measure(plan, meter, out, perSecond);
    });
    return perSecond;
  }

  /** Runs the clients until the observer returns. */
  public void run(Observer observer) throws SQLException, InterruptedException {
    List<Thread> threads = new ArrayList<>();
    try {
      for (Client client : clients) {
        threads.add(Thread.ofPlatform().name("client-" + threads.size()).start(() -> work(client)));
      }
      observer.observe();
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

  private void measure(RunPlan plan, Meter meter, PrintStream out, List<Double> perSecond)
      throws InterruptedException {
    meter.reset();
    long start = System.nanoTime();
    long previousNanos = start;
    long previousProgress = meter.progress();
    for (int second = 1; second <= plan.seconds() && pause(SECOND); second++) {
      long progress = meter.progress();
      long now = System.nanoTime();
      perSecond.add((progress - previousProgress) * 1e9 / (now - previousNanos));
      previousNanos = now;
      previousProgress = progress;
      boolean reports = plan.intervalSeconds() != 0;
      if (second == plan.seconds() || (reports && second % plan.intervalSeconds() == 0)) {
        String line = meter.endInterval((now - start) / 1000, second);
        if (reports) {
          out.println(line);
        }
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
