package io.polarj.polarctrl.server;

import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.jdbc.StoreMigratedException;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.raft.ReplicatedStore;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.view.StoreView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of several PolarCtrl instances. Its thread competes for the store, activates the standby
 * server with it, and competes again after losing it.
 *
 * <p>The store is the external database, if there is one, until {@link #migrate}:
 *
 * <ol>
 *   <li>The active instance has an empty built-in store created, which serves nothing yet.
 *   <li>It stops answering and marks the database as migrated. This commit is the switch: no
 *       instance can open the database afterwards.
 *   <li>Every instance that finds the mark reads the frozen state, and the built-in store's leader
 *       commits it. So the migration completes whichever instance crashes.
 * </ol>
 */
public final class CtrlInstance implements StoreCandidate, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CtrlInstance.class);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long POLL_MILLIS = 100;
  private static final long MIGRATION_TIMEOUT_SECONDS = 5;

  /**
   * The database that holds the state until a migration.
   *
   * @param migrationCheck throws {@link RefusedException} while a migration is not allowed
   */
  public record ExternalDatabase(String url, long clusterId, Runnable migrationCheck) {}

  private final PolarCtrlServer server;
  private final String host;
  private final int storageHosts;
  private final ReplicatedStore builtIn;
  private final AtomicReference<CompletableFuture<Void>> migration = new AtomicReference<>();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("ctrl-instance").unstarted(this::run);
  private volatile Optional<ExternalDatabase> database;
  private volatile boolean closed;
  private boolean failing;

  private CtrlInstance(
      PolarCtrlServer server,
      String host,
      int storageHosts,
      ReplicatedStore builtIn,
      Optional<ExternalDatabase> database) {
    this.server = server;
    this.host = host;
    this.storageHosts = storageHosts;
    this.builtIn = builtIn;
    this.database = database;
  }

  /** Takes charge of a standby server, which clients reach at {@code host}. */
  public static CtrlInstance start(
      PolarCtrlServer server,
      String host,
      int storageHosts,
      ReplicatedStore builtIn,
      Optional<ExternalDatabase> database) {
    CtrlInstance instance = new CtrlInstance(server, host, storageHosts, builtIn, database);
    server.managedBy(instance);
    instance.thread.start();
    return instance;
  }

  private void run() {
    while (!closed) {
      try {
        if (database.isPresent() && builtIn.inUse()) {
          LOG.warn("PolarCtrl's state is in the built-in store; remove the setting ctrl.database");
          database = Optional.empty();
        }
        if (database.isPresent()) {
          serveFromDatabase(database.get());
        } else {
          serveFromBuiltInStore();
        }
      } catch (InterruptedException e) {
        return; // Only close() interrupts this thread.
      } catch (RuntimeException e) {
        if (!failing && !closed) {
          LOG.warn("PolarCtrl on {} cannot use its store and will retry: {}", host, e.toString());
        }
        failing = true;
        server.standByFor("");
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  private void serveFromBuiltInStore() throws InterruptedException {
    try (CtrlStore store = builtIn.acquire(this)) {
      activate(store).join();
    }
  }

  private void serveFromDatabase(ExternalDatabase external) {
    try (JdbcCtrlStore store = JdbcCtrlStore.await(external.url(), external.clusterId(), this)) {
      CompletableFuture<Void> ended = activate(store);
      while (!ended.isDone() && !closed && migration.get() == null && !builtIn.inUse()) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
      }
      server.standDown();
      ended.join();
      Optional.ofNullable(migration.getAndSet(null)).ifPresent(done -> freeze(store, done));
    } catch (StoreMigratedException e) {
      JdbcCtrlStore.readMigrated(external.url(), external.clusterId(), builtIn::offerImport);
      LOG.info("{}", e.getMessage());
      database = Optional.empty();
    }
  }

  private CompletableFuture<Void> activate(CtrlStore store) {
    LOG.info("PolarCtrl on {} is active", host);
    failing = false;
    return server.serve(store);
  }

  private static void freeze(JdbcCtrlStore store, CompletableFuture<Void> done) {
    try {
      ReplicatedStore.checkImport(store);
      store.markMigrated();
      done.complete(null);
    } catch (RuntimeException e) {
      done.completeExceptionally(e);
    }
  }

  /**
   * Migrates the state from the external database, and does nothing if that has been done. Only the
   * active instance can do this. On return, the built-in store is about to take over.
   */
  public void migrate() throws InterruptedException {
    Optional<ExternalDatabase> source = database;
    if (source.isEmpty()) {
      return;
    }
    source.get().migrationCheck().run();
    builtIn.prepareImport();
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (!migration.compareAndSet(null, done)) {
      throw new RefusedException(CtrlStatus.ERROR, "a migration is already in progress");
    }
    try {
      done.get(MIGRATION_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      String cause = e.getCause() == null ? "it timed out" : e.getCause().getMessage();
      throw new RefusedException(
          CtrlStatus.ERROR, "the migration was not confirmed (" + cause + "); repeat the command");
    } finally {
      migration.compareAndSet(done, null);
    }
  }

  public void addMember(String member) {
    requireBuiltIn().add(member);
  }

  public void removeMember(String member) {
    requireBuiltIn().remove(member);
  }

  private ReplicatedStore requireBuiltIn() {
    if (database.isPresent()) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "PolarCtrl's state is in ctrl.database, which has no members; see `polarj ctl store migrate`");
    }
    return builtIn;
  }

  public StoreView store() {
    StoreView.Kind kind = database.isPresent() ? StoreView.Kind.DATABASE : StoreView.Kind.BUILT_IN;
    return new StoreView(kind, server.active(), builtIn.instances());
  }

  @Override
  public String name() {
    return host;
  }

  @Override
  public boolean isolated() {
    return server.storageHostsHeard() * 2 <= storageHosts;
  }

  @Override
  public void ownerSeen(String owner) {
    failing = false;
    server.standByFor(owner.equals(host) ? "" : owner);
  }

  /** Closes the server and releases the store, so that a standby takes over at once. */
  @Override
  public void close() {
    closed = true;
    server.close();
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
