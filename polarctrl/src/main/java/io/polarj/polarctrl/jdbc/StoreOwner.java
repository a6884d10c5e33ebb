package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.state.StoreException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one PolarCtrl that writes a database: the row of {@code store_owner}, whose generation grows
 * with each owner.
 *
 * <p>Safety: every transaction begins with {@link #require}, which locks the row and compares the
 * generation. So nothing an owner began ends after the next one has taken the row.
 *
 * <p>Courtesy: who finds an owner in the row asks it for a sign ({@code asked}), which the owner's
 * thread gives ({@code answered}); only one that is silent for {@link #PATIENCE_MILLIS} is
 * succeeded. No clocks are compared, and nothing is written while nobody asks.
 */
final class StoreOwner implements AutoCloseable {
  static final long PATIENCE_MILLIS = 3_000;
  private static final Logger LOG = LoggerFactory.getLogger(StoreOwner.class);
  private static final long LOOK_MILLIS = 250;
  private static final String READ =
      "SELECT generation, holder, asked, answered FROM store_owner WHERE slot = 1";

  private record Row(long generation, String holder, long asked, long answered) {}

  private final String url;
  private final long generation;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread answering;
  private volatile String successor;

  private StoreOwner(String url, long generation, boolean alone) {
    this.url = url;
    this.generation = generation;
    this.answering =
        alone ? null : Thread.ofPlatform().daemon().name("store-owner").start(this::answer);
  }

  /**
   * Takes a database that no other process can have open; nobody has to be asked. The connection
   * commits each statement, here and in {@link #take}.
   */
  static StoreOwner takeAlone(Connection connection, String url) throws SQLException {
    prepare(connection);
    return new StoreOwner(url, succeed(connection, read(connection).generation), true);
  }

  /** Takes the database unless its owner gives a sign of life: then {@link StoreException}. */
  static StoreOwner take(Connection connection, String url) throws SQLException {
    prepare(connection);
    return new StoreOwner(url, succeed(connection, silentGeneration(connection)), false);
  }

  private static void prepare(Connection connection) throws SQLException {
    CtrlSchema.create(
        connection,
        "CREATE TABLE store_owner (slot INT NOT NULL PRIMARY KEY,"
            + " generation BIGINT NOT NULL, holder VARCHAR(255) NOT NULL,"
            + " asked BIGINT NOT NULL, answered BIGINT NOT NULL)");
    try (Statement statement = connection.createStatement()) {
      if (read(connection) == null) {
        try {
          statement.execute("INSERT INTO store_owner VALUES (1, 0, '', 0, 0)");
        } catch (SQLException e) {
          if (read(connection) == null) {
            throw e;
          } // else another one that starts now was faster
        }
      }
    }
  }

  /** The generation whose owner has gone, or does not answer. */
  private static long silentGeneration(Connection connection) throws SQLException {
    Row owner = read(connection);
    if (owner.holder.isEmpty()) {
      return owner.generation;
    }
    update(connection, "asked = asked + 1", owner.generation);
    long asked = read(connection).asked;
    long deadline = System.nanoTime() + PATIENCE_MILLIS * 1_000_000;
    while (System.nanoTime() < deadline) {
      Row now = read(connection);
      if (now.generation != owner.generation || now.answered >= asked) {
        throw inUse(now.holder);
      }
      if (now.holder.isEmpty()) {
        break;
      }
      pause();
    }
    LOG.warn("PolarCtrl's database was left by {}, which does not answer", owner.holder);
    return owner.generation;
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS / 5);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreException("interrupted while waiting for the owner of the database", e);
    }
  }

  private static StoreException inUse(String holder) {
    return new StoreException(
        "PolarCtrl's database is in use by "
            + holder
            + ": a cluster has one PolarCtrl; stop that one first, or give this one another"
            + " database (setting ctrl.database)",
        null);
  }

  /** Puts this process into the row, unless another one was faster; returns its generation. */
  private static long succeed(Connection connection, long before) throws SQLException {
    if (!update(connection, "generation = generation + 1, holder = '" + self() + "'", before)) {
      throw inUse(read(connection).holder);
    }
    return before + 1;
  }

  private static String self() {
    String process = "process " + ProcessHandle.current().pid();
    try {
      return process + " on " + InetAddress.getLocalHost().getHostName().replace("'", "");
    } catch (UnknownHostException e) {
      return process + " on a host without a name"; // which only those who read it will miss
    }
  }

  private static Row read(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(READ)) {
      return rows.next()
          ? new Row(rows.getLong(1), rows.getString(2), rows.getLong(3), rows.getLong(4))
          : null;
    }
  }

  /** Changes the row of that generation; false when there is another one by now. */
  private static boolean update(Connection connection, String change, long generation)
      throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "UPDATE store_owner SET " + change + " WHERE slot = 1 AND generation = ?")) {
      statement.setLong(1, generation);
      return statement.executeUpdate() == 1;
    }
  }

  /**
   * Has the transaction that begins here fail unless this is the owner, and be the owner to its
   * end: every database locks a row that is changed, but not all know {@code FOR UPDATE}.
   */
  void require(Connection connection) throws SQLException {
    if (!update(connection, "slot = 1", generation)) {
      compare(read(connection));
    }
    if (successor != null) {
      throw new StoreException(
          "PolarCtrl's database was taken over by "
              + successor
              + ", for this PolarCtrl did not answer; it changes nothing any more: stop it",
          null);
    }
  }

  private void compare(Row row) {
    if (row.generation != generation) {
      successor = row.holder.isEmpty() ? "a PolarCtrl that has gone again" : row.holder;
    }
  }

  /** Who owns the database now, or null while this one does. */
  String successor() {
    return successor;
  }

  private void answer() {
    boolean reachable = true;
    while (successor == null && closed.getCount() > 0) {
      try (Connection connection = DriverManager.getConnection(url)) {
        reachable = true;
        answer(connection);
      } catch (SQLException e) {
        if (reachable) {
          LOG.warn("cannot answer probes for the owner of PolarCtrl's database", e);
        }
        reachable = false;
      }
      awaitClose();
    }
  }

  private void answer(Connection connection) throws SQLException {
    while (successor == null && !awaitClose()) {
      Row row = read(connection);
      compare(row);
      if (row.asked != row.answered) {
        update(connection, "answered = asked", generation);
      }
    }
  }

  private boolean awaitClose() {
    try {
      return closed.await(LOOK_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      closed.countDown(); // nobody else interrupts this thread than who ends the process
      return true;
    }
  }

  /** Leaves the row, so that the next one need not ask. */
  void release(Connection connection) throws SQLException {
    update(connection, "holder = ''", generation);
  }

  /** Stops answering. */
  @Override
  public void close() {
    closed.countDown();
    boolean interrupted = false;
    while (answering != null && answering.isAlive()) {
      try {
        answering.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
