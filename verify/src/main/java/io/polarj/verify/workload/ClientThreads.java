package io.polarj.verify.workload;

import io.polarj.server.config.StartException;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.Waits;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JDBC clients that each repeat an operation on a thread of their own, and reconnect after errors.
 * Any other exception ends its client, and fails each later wait. One thread starts, suspends and
 * closes them.
 */
@NullMarked
public final class ClientThreads implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClientThreads.class);
  private static final Duration MIN_RECONNECT_DELAY = Duration.ofMillis(20);
  private static final Duration POLL = Duration.ofMillis(10);

  public interface Operation {
    void run() throws SQLException;
  }

  public interface Activity {
    /** Prepares a new connection, and returns the operation to repeat on it. */
    Operation open(Statement statement) throws SQLException;
  }

  public record Client(String label, SqlPort port, Progress progress) {
    @Override
    public String toString() {
      return label + " at " + port;
    }
  }

  private final Map<String, Long> errors = new ConcurrentSkipListMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();
  private final Set<Client> busy = ConcurrentHashMap.newKeySet();
  private volatile @Nullable StartException failure;
  private volatile boolean suspended;
  private volatile boolean closed;

  /** Clients with the same label share the counts of their errors. */
  public Client start(String label, SqlPort port, Duration thinkTime, Activity activity) {
    Client client = new Client(label, port, new Progress(System.nanoTime()));
    clients.add(client);
    threads.add(
        Thread.ofPlatform()
            .daemon()
            .name(client.toString())
            .start(() -> run(client, thinkTime, activity)));
    return client;
  }

  private void run(Client client, Duration thinkTime, Activity activity) {
    while (!closed) {
      try (Connection connection = client.port().connect();
          Statement statement = connection.createStatement()) {
        Operation operation = activity.open(statement);
        while (!closed) {
          runUnlessSuspended(client, operation);
          LockSupport.parkNanos(thinkTime.toNanos());
        }
      } catch (SQLException e) {
        String error = e.getErrorCode() > 0 ? "error " + e.getErrorCode() : "connection lost";
        errors.merge(client.label() + ": " + error, 1L, Long::sum);
        LOG.debug("{} failed", client, e);
        LockSupport.parkNanos(Math.max(MIN_RECONNECT_DELAY.toNanos(), thinkTime.toNanos()));
      } catch (RuntimeException e) {
        failure = new StartException(client + " has failed: " + e, e);
        throw e;
      }
    }
  }

  /** The client is busy before it reads the flag, so {@link #suspend} cannot miss it. */
  private void runUnlessSuspended(Client client, Operation operation) throws SQLException {
    busy.add(client);
    try {
      if (!suspended) {
        long start = System.nanoTime();
        operation.run();
        client.progress().succeeded(start, System.nanoTime());
      }
    } finally {
      busy.remove(client);
    }
  }

  /** Waits until each of these clients has begun and completed another operation. */
  public void awaitProgress(List<Client> some) {
    awaitProgress(some, Waits.LIMIT);
  }

  void awaitProgress(List<Client> some, Duration limit) {
    long since = System.nanoTime();
    await(
        limit,
        () -> "no progress of %s; client errors: %s".formatted(stalled(some, since), errors),
        () -> stalled(some, since).isEmpty());
  }

  private void await(Duration limit, Supplier<String> otherwise, BooleanSupplier condition) {
    Waits.within(limit, otherwise, POLL, () -> failure != null || condition.getAsBoolean());
    requireNoFailure();
  }

  private void requireNoFailure() {
    if (failure != null) {
      throw failure;
    }
  }

  private static List<Client> stalled(List<Client> some, long sinceNanos) {
    return some.stream().filter(client -> !client.progress().succeededAfter(sinceNanos)).toList();
  }

  /** Ends the client's current think time. */
  public void hurry(Client client) {
    LockSupport.unpark(threads.get(clients.indexOf(client)));
  }

  /** Returns when no operation runs. The connections stay open. */
  public void suspend() {
    suspended = true;
    await(Waits.LIMIT, () -> "no reply for " + busy, busy::isEmpty);
  }

  /** Pauses are measured from here on. */
  public void resume() {
    restartPauses();
    suspended = false;
  }

  void restartPauses() {
    clients.forEach(client -> client.progress().restart(System.nanoTime()));
  }

  public List<Client> all() {
    return List.copyOf(clients);
  }

  public Map<String, Long> errors() {
    return errors;
  }

  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) {
        if (!thread.join(Duration.ofMinutes(1))) {
          throw new StartException("no reply for " + thread.getName() + " within a minute");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while the clients were stopping", e);
    }
    requireNoFailure();
  }
}
