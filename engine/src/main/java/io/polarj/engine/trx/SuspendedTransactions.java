package io.polarj.engine.trx;

import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Suspensions;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.KeyRangeLock;
import io.polarj.engine.lock.LockedIndex;
import io.polarj.engine.trx.UndoSegments.Loser;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactions that a switchover carries to the next primary. Thread-safe.
 *
 * <p>Each has a <i>carrier</i>: a second transaction, whose undo holds only the {@link StoredLocks}
 * and then a {@link SuspendRecord}. Its id is the token. Every recovery that finds a complete
 * carrier restores the transaction before purge starts. The carrier ends before the transaction
 * continues or rolls back, so no recovery finds an outdated record. Without a complete carrier, the
 * transaction is an ordinary loser.
 */
@NullMarked
public final class SuspendedTransactions implements Suspensions, AutoCloseable {
  /** Counted from the engine's start. An unclaimed transaction keeps its locks for this long. */
  public static final Duration CLAIM_LIMIT = Duration.ofSeconds(10);

  /** The successor reads these pages before it serves. */
  private static final int MAX_LOCKED_PAGES = 4096;

  /** Each may have several kilobytes of events for the binary log. */
  private static final int MAX_SAVEPOINTS = 1000;

  private static final long POLL_NANOS = 100_000_000L;
  private static final Logger LOG = LoggerFactory.getLogger(SuspendedTransactions.class);

  private record Restored(Loser carrier, SuspendRecord record, EngineTransaction transaction) {}

  private final Transactions transactions;
  private final LongSupplier nanoTime;
  private final BackgroundThread expiry;

  /** By session. The thread that removes an entry owns it. */
  private final Map<Long, Restored> unclaimed = new ConcurrentHashMap<>();

  private long startNanos;
  private volatile boolean anyOutgoing;

  public SuspendedTransactions(
      Transactions transactions, BackgroundThreads threads, LongSupplier nanoTime) {
    this.transactions = transactions;
    this.nanoTime = nanoTime;
    expiry = threads.retrying("unclaimed-transactions", this::expire);
  }

  @Override
  public boolean canSuspend(Transaction transaction, int savepoints) {
    return transaction instanceof EngineTransaction own
        && own.hasImage()
        && own.lockedPages() <= MAX_LOCKED_PAGES
        && savepoints <= MAX_SAVEPOINTS;
  }

  @Override
  public long suspend(long session, Carried carried) {
    if (!(carried.transaction() instanceof EngineTransaction transaction)
        || !transaction.hasImage()) {
      throw new IllegalArgumentException("the transaction cannot be suspended");
    }
    SuspendRecord record =
        new SuspendRecord(session, carried.sessionState(), transaction.image(carried.savepoints()));
    transactions.awaitSpace();
    UndoSegment segment = transactions.leaseSegment();
    UndoLease lease = new UndoLease(segment, segment.end(), 0);
    long carrier = transactions.table().begin();
    try {
      new StoredLocks(transactions, transaction)
          .write(segment, carrier, carried.savepoints().isEmpty());
      transactions.undoLog().append(segment, UndoLayout.KIND_SUSPEND, carrier, record.encode());
    } catch (RuntimeException e) {
      transactions.end(carrier, lease, true);
      throw e;
    }
    transaction.client(null);
    anyOutgoing = true;
    return carrier;
  }

  /** Whether this engine has suspended a transaction, so that it must flush its log to halt. */
  public boolean anyOutgoing() {
    return anyOutgoing;
  }

  /** At startup: restores the suspended transactions, and returns the other unfinished ones. */
  public List<Loser> recover(List<Loser> unfinished, Function<KeyRangeLock, LockedIndex> indexes) {
    Map<Long, Loser> others = new LinkedHashMap<>();
    unfinished.forEach(found -> others.put(found.trxId(), found));
    for (Loser found : unfinished) {
      UndoLog.Entry last = transactions.undoLog().backward(found.segment().end(), found.start());
      if (last.kind() == UndoLayout.KIND_SUSPEND) {
        others.remove(found.trxId());
        restore(found, last, others, indexes);
      }
    }
    return List.copyOf(others.values());
  }

  private void restore(
      Loser carrier,
      UndoLog.Entry last,
      Map<Long, Loser> others,
      Function<KeyRangeLock, LockedIndex> indexes) {
    SuspendRecord record = SuspendRecord.decode(last.body());
    TransactionImage image = record.image();
    EngineTransaction transaction = transactions.begin(image.isolation(), image.readOnly());
    Restored restored = new Restored(carrier, record, transaction);
    try {
      transaction.restore(
          image, image.writes() == null ? null : others.remove(image.writes().trxId()));
      new StoredLocks(transactions, transaction).restore(carrier.start(), last.position(), indexes);
    } catch (RuntimeException e) {
      discard(restored, "it cannot be restored: " + e);
      return;
    }
    discard(unclaimed.put(record.session(), restored), "its session has another");
  }

  @Override
  public Optional<Carried> claim(long session, long token) {
    Restored restored = unclaimed.remove(session);
    if (restored == null || restored.carrier.trxId() != token) {
      discard(restored, "its session has continued without it");
      return Optional.empty();
    }
    TransactionImage image = restored.record.image();
    if (image.writes() != null
        && image.writes().binlog() != transactions.unpublished().following()) {
      discard(restored, "the binary log was turned on or off");
      return Optional.empty();
    }
    try {
      List<Savepoint> savepoints = restored.transaction.reattach(image);
      end(restored.carrier);
      return Optional.of(
          new Carried(restored.transaction, savepoints, restored.record.sessionState()));
    } catch (EngineException e) {
      discard(restored, e.toString());
      return Optional.empty();
    }
  }

  private long expire() {
    if (nanoTime.getAsLong() - startNanos >= CLAIM_LIMIT.toNanos()) {
      unclaimed
          .keySet()
          .forEach(session -> discard(unclaimed.remove(session), "no proxy has claimed it"));
    }
    return none() ? BackgroundThread.FINISHED : POLL_NANOS;
  }

  private void discard(@Nullable Restored restored, String reason) {
    if (restored != null) {
      LOG.warn("rolling back a transaction that a switchover has carried here: {}", reason);
      transactions
          .backgroundRollbacks()
          .add(
              restored.transaction.id(),
              () -> {
                end(restored.carrier);
                restored.transaction.rollback();
              });
    }
  }

  /** Idempotent, because a background rollback is repeated after an error. */
  private void end(Loser carrier) {
    if (transactions.table().running(carrier.trxId())) {
      transactions.endRecovered(carrier, true);
    }
  }

  /** Whether no restored transaction waits for its session. */
  public boolean none() {
    return unclaimed.isEmpty();
  }

  public void start() {
    startNanos = nanoTime.getAsLong();
    if (!none()) {
      expiry.start();
    }
  }

  public void stop() {
    expiry.stop();
  }

  @Override
  public void close() {
    expiry.close();
  }
}
