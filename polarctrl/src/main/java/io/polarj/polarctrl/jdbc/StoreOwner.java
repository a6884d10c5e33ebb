package io.polarj.polarctrl.jdbc;

import io.polarj.platform.loop.Uninterruptible;
import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ownership of PolarCtrl's database, for one generation of the {@link OwnerRow}.
 *
 * <p>Writes: every transaction begins with {@link #require}, which locks the row and compares the
 * generation. So no transaction of an owner ends after its successor has taken the row.
 *
 * <p>Reads: a thread answers the probes of other instances. One of several instances also holds a
 * lease, which runs from the start of a round that left no probe unanswered. A {@link Takeover}
 * waits longer than that.
 *
 * <p>The thread also writes the row once a second, so an owner whose server has become read-only
 * loses its lease and reconnects although it has nothing to save.
 */
final class StoreOwner implements AutoCloseable {
  static final long LEASE_MILLIS = 1_500;
  private static final Logger LOG = LoggerFactory.getLogger(StoreOwner.class);
  private static final long ROUND_MILLIS = 200;
  private static final long WRITE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long generation;

  /** Null for the only instance of a cluster, which needs no lease. */
  private final StoreCandidate candidate;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread answering;
  private volatile long leaseEndNanos = System.nanoTime();
  private volatile String successor;
  private volatile String roundFailure;
  private long writtenNanos = System.nanoTime() - WRITE_INTERVAL_NANOS;

  private StoreOwner(StoreConnector connector, long generation, StoreCandidate candidate) {
    this.generation = generation;
    this.candidate = candidate;
    this.answering =
        connector == null
            ? null
            : Thread.ofPlatform().daemon().name("store-owner").start(() -> answer(connector));
  }

  /** The owner of a locked file, which gets no probes. */
  static StoreOwner exclusive(long generation) {
    return new StoreOwner(null, generation, null);
  }

  static StoreOwner single(StoreConnector connector, long generation) {
    return new StoreOwner(connector, generation, null);
  }

  static StoreOwner leased(StoreConnector connector, long generation, StoreCandidate candidate) {
    return new StoreOwner(connector, generation, candidate);
  }

  /**
   * Fails the current transaction unless this is the owner, and keeps the row locked to its end. An
   * update locks the row on every database, but not all know {@code FOR UPDATE}.
   */
  void require(Connection connection) throws SQLException {
    if (!OwnerRow.update(connection, generation, "slot = 1")) {
      compare(OwnerRow.read(connection));
    }
    if (successor != null) {
      throw new StoreException(
          "PolarCtrl's database was taken over by "
              + successor
              + ", so this instance can no longer change it",
          null);
    }
  }

  private void compare(OwnerRow row) {
    if (row.generation() != generation) {
      successor = row.vacant() ? "an instance that has since stopped" : row.name();
    }
  }

  /** The instance that has taken the database over, or null. */
  String successor() {
    return successor;
  }

  /** Ends the ownership of one of several instances, so that another can take over. */
  void resignIfShared() {
    if (candidate != null) {
      closed.countDown();
    }
  }

  /** Whether this instance will never answer again. */
  boolean ended() {
    return successor != null || closed.getCount() == 0;
  }

  /** Why the last round failed, if it did. */
  Optional<String> failure() {
    return Optional.ofNullable(roundFailure);
  }

  /** Whether this instance may answer clients. */
  boolean current() {
    return successor == null
        && closed.getCount() > 0
        && (candidate == null || leaseEndNanos - System.nanoTime() > 0);
  }

  private void answer(StoreConnector connector) {
    while (successor == null && closed.getCount() > 0) {
      try (Connection connection = connector.connect()) {
        do {
          round(connection);
          if (roundFailure != null) {
            LOG.info("PolarCtrl's database {} can be written again", connector);
            roundFailure = null;
          }
        } while (successor == null && !awaitClose());
      } catch (SQLException e) {
        if (roundFailure == null) {
          LOG.warn("cannot write to PolarCtrl's database {}: {}", connector, e.toString());
        }
        roundFailure = String.valueOf(e.getMessage());
        awaitClose();
      }
    }
  }

  private void round(Connection connection) throws SQLException {
    long startNanos = System.nanoTime();
    OwnerRow row = OwnerRow.read(connection);
    compare(row);
    String holder =
        candidate == null
            ? row.holder()
            : candidate.name() + (candidate.isolated() ? OwnerRow.ISOLATED : "");
    boolean mustWrite =
        row.asked() != row.answered()
            || !row.holder().equals(holder)
            || roundFailure != null
            || startNanos - writtenNanos >= WRITE_INTERVAL_NANOS;
    if (successor != null) {
      return;
    }
    if (mustWrite) {
      if (!OwnerRow.update(connection, generation, "answered = asked, holder = ?", holder)) {
        return;
      }
      writtenNanos = startNanos;
    }
    leaseEndNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(LEASE_MILLIS);
  }

  private boolean awaitClose() {
    try {
      return closed.await(ROUND_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      closed.countDown(); // Only the end of the process interrupts this thread.
      return true;
    }
  }

  /** Vacates the row after {@link #close}, so that the next instance need not wait. */
  void release(Connection connection) throws SQLException {
    OwnerRow.update(connection, generation, "holder = ''");
  }

  /** Ends the lease and stops answering. */
  @Override
  public void close() {
    closed.countDown();
    if (answering != null) {
      Uninterruptible.join(answering);
    }
  }
}
