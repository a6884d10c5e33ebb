package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.store.StoreException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this process the {@link StoreOwner}. An owner is replaced once it has left a probe
 * unanswered for longer than its lease, so two instances never serve at once. No clocks are
 * compared. The connection must be in autocommit mode.
 */
final class Takeover {
  private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);
  private static final long SINGLE_TIMEOUT_MILLIS = 3_000;

  /** Exceeds the owner's lease even if the two clock rates differ by 20%. */
  private static final long STANDBY_TIMEOUT_MILLIS = StoreOwner.LEASE_MILLIS * 4 / 3;

  private static final long POLL_MILLIS = 100;

  private final Connection connection;
  private final StoreConnector connector;

  Takeover(Connection connection, StoreConnector connector) throws SQLException {
    this.connection = connection;
    this.connector = connector;
    OwnerRow.createIfMissing(connection);
  }

  /** Takes a database that no other process can have open. */
  StoreOwner exclusive() throws SQLException {
    OwnerRow row = OwnerRow.read(connection);
    if (!replace(row, processName())) {
      throw inUse();
    }
    return StoreOwner.exclusive(row.generation() + 1);
  }

  /** Takes the database, or throws {@link StoreException} if its owner is alive. */
  StoreOwner orRefuse() throws SQLException {
    OwnerRow row = OwnerRow.read(connection);
    if (!replaceIfSilent(row, processName(), SINGLE_TIMEOUT_MILLIS)) {
      throw inUse();
    }
    return StoreOwner.single(connector, row.generation() + 1);
  }

  /** Waits until the owner stops, falls silent, or is isolated while the candidate is not. */
  StoreOwner await(StoreCandidate candidate) throws SQLException {
    while (true) {
      OwnerRow row = OwnerRow.read(connection);
      if (row.isolated() && !candidate.isolated()) {
        if (replace(row, candidate.name())) {
          return afterLeaseOf(row, candidate);
        }
      } else if (replaceIfSilent(row, candidate.name(), STANDBY_TIMEOUT_MILLIS)) {
        return StoreOwner.leased(connector, row.generation() + 1, candidate);
      } else {
        candidate.ownerSeen(OwnerRow.read(connection).name());
      }
      pause(POLL_MILLIS);
    }
  }

  /** The replaced owner is alive and may serve until its lease ends. */
  private StoreOwner afterLeaseOf(OwnerRow replaced, StoreCandidate candidate) {
    LOG.warn("taking over from PolarCtrl on {}, which is isolated", replaced.name());
    StoreOwner owner = StoreOwner.leased(connector, replaced.generation() + 1, candidate);
    try {
      pause(STANDBY_TIMEOUT_MILLIS);
      return owner;
    } catch (StoreException e) {
      owner.close();
      throw e;
    }
  }

  private boolean replaceIfSilent(OwnerRow owner, String name, long timeoutMillis)
      throws SQLException {
    if (owner.vacant()) {
      return replace(owner, name);
    }
    OwnerRow.update(connection, owner.generation(), "asked = asked + 1");
    OwnerRow now = OwnerRow.read(connection);
    long probe = now.asked();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    while (now.generation() == owner.generation() && !now.vacant() && now.answered() < probe) {
      if (System.nanoTime() - deadline > 0) {
        LOG.warn("PolarCtrl's database is held by {}, which does not answer", owner.holder());
        // An answer that arrives this late still renews the owner's lease, and so must win.
        return replaceIf(owner, "answered < " + probe, name);
      }
      pause(POLL_MILLIS);
      now = OwnerRow.read(connection);
    }
    return now.vacant() && replace(owner, name);
  }

  private boolean replace(OwnerRow owner, String name) throws SQLException {
    return replaceIf(owner, "slot = 1", name);
  }

  private boolean replaceIf(OwnerRow owner, String condition, String name) throws SQLException {
    return OwnerRow.updateIf(
        connection,
        "generation = " + owner.generation() + " AND " + condition,
        "generation = generation + 1, holder = ?",
        name);
  }

  private StoreException inUse() throws SQLException {
    return new StoreException(
        "PolarCtrl's database is in use by "
            + OwnerRow.read(connection).holder()
            + ": a cluster has one PolarCtrl; stop that one first, or give this one another"
            + " database (setting ctrl.database)",
        null);
  }

  private static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreException("interrupted while waiting for the owner of the database", e);
    }
  }

  private static String processName() {
    String process = "process " + ProcessHandle.current().pid();
    try {
      return process + " on " + InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return process + " on a host without a name";
    }
  }
}
