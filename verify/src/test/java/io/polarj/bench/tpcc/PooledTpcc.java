package io.polarj.bench.tpcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.testbed.support.Waits;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * TPC-C on small tables, with a connection from a pool for each transaction. Nothing is retried.
 * Two terminals share each warehouse, so they wait for each other's locks.
 */
@NullMarked
public final class PooledTpcc implements AutoCloseable {
  private static final Duration THINK_TIME = Duration.ofMillis(100);

  /**
   * {@code ignoresFailedResets}: as Spring's transaction manager does after a transaction's end.
   */
  public record Application(DataSource pool, boolean ignoresFailedResets) {}

  private final TpccDataset dataset;
  private final List<Thread> terminals = new ArrayList<>();
  private final AtomicLongArray completed;
  private final AtomicLong newOrders = new AtomicLong();
  private final AtomicLong payments = new AtomicLong();
  private final AtomicLong failedResets = new AtomicLong();
  private final Queue<Exception> errors = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;

  /** Loads the tables, and starts one terminal for each element of the list. */
  public PooledTpcc(Endpoint endpoint, List<Application> applications)
      throws SQLException, InterruptedException {
    int count = applications.size();
    dataset = new TpccDataset(new Scale(count / 2, 1000, 30), false);
    dataset.load(endpoint, 2, 1, System.out);
    completed = new AtomicLongArray(count);
    for (int i = 0; i < count; i++) {
      int number = i;
      terminals.add(Thread.ofPlatform().start(() -> run(number, applications.get(number))));
    }
  }

  private void run(int number, Application application) {
    TerminalInput input =
        new TerminalInput(
            dataset.scale(), number, completed.length(), new SplittableRandom(number));
    while (!closed) {
      TransactionType type = input.nextType();
      try (Connection connection = application.pool().getConnection()) {
        execute(connection, type, input.draw(type));
        reset(connection, application);
      } catch (SQLException | RuntimeException e) {
        errors.add(new SQLException(application.pool() + ": " + e, e));
      }
      completed.incrementAndGet(number);
      LockSupport.parkNanos(THINK_TIME.toNanos());
    }
  }

  private void execute(Connection connection, TransactionType type, Transaction transaction)
      throws SQLException {
    connection.setAutoCommit(false);
    if (type.readOnly()) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("START TRANSACTION READ ONLY"); // It runs on a replica.
      }
    }
    if (transaction.execute(new Database(connection))) {
      connection.commit();
      newOrders.addAndGet(type == TransactionType.NEW_ORDER ? 1 : 0);
      payments.addAndGet(type == TransactionType.PAYMENT ? 1 : 0);
    } else {
      connection.rollback();
    }
  }

  private void reset(Connection connection, Application application) throws SQLException {
    try {
      connection.setAutoCommit(true);
    } catch (SQLException e) {
      if (!application.ignoresFailedResets()) {
        throw e;
      }
      failedResets.incrementAndGet();
    }
  }

  /** Waits until each terminal has begun and ended another transaction. */
  public void awaitProgress() {
    for (int i = 0; i < completed.length(); i++) {
      int number = i;
      long wanted = completed.get(number) + 2;
      Waits.until(() -> "terminal " + number + " is stuck", () -> completed.get(number) >= wanted);
    }
  }

  /** Call after {@link #close}. */
  public void verify(Endpoint endpoint) throws SQLException {
    assertThat(errors).isEmpty();
    assertThat(dataset.violations(endpoint)).isEmpty();
    long loaded =
        (long) dataset.scale().warehouses() * Scale.DISTRICTS * dataset.scale().customers();
    try (Database database = new Database(endpoint, Isolation.REPEATABLE_READ)) {
      assertThat(database.row("SELECT COUNT(*) FROM orders").getLong(1))
          .isEqualTo(loaded + newOrders.get());
      assertThat(database.row("SELECT COUNT(*) FROM history").getLong(1))
          .isEqualTo(loaded + payments.get());
    }
  }

  @Override
  public void close() {
    closed = true;
    Waits.until(() -> "a terminal is stuck", () -> terminals.stream().noneMatch(Thread::isAlive));
  }

  @Override
  public String toString() {
    long total = IntStream.range(0, completed.length()).mapToLong(completed::get).sum();
    return "%d transactions, %s failed resets, errors: %s".formatted(total, failedResets, errors);
  }
}
