package io.polarj.engine.trx;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.XaBranches;
import io.polarj.engine.api.Xid;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.KeyRangeLock;
import io.polarj.engine.lock.LockedIndex;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.lock.MetadataTickets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Two-phase commit. A transaction is prepared if the last record of its undo stream is a {@link
 * PrepareRecord}. Undo pages travel in redo, so any node that becomes the primary finds it there.
 * Replicas simply see an active transaction. Thread-safe.
 */
public final class PreparedTransactions implements XaBranches {
  private static final Logger LOG = LoggerFactory.getLogger(PreparedTransactions.class);

  /** {@code position} locates the PREPARE record. */
  private record Branch(EngineTransaction transaction, long position) {}

  private final Transactions transactions;
  private final UndoLog undo;
  private final Set<Xid> reserved = ConcurrentHashMap.newKeySet();
  private final Map<Xid, Branch> prepared = new ConcurrentHashMap<>();

  /** Branches whose outcome is logged, and whose client was killed before it was durable. */
  private final Set<Xid> unconfirmed = ConcurrentHashMap.newKeySet();

  public PreparedTransactions(Transactions transactions) {
    this.transactions = transactions;
    this.undo = transactions.undoLog();
  }

  @Override
  public boolean reserve(Xid xid) {
    return reserved.add(withoutFormat(xid));
  }

  @Override
  public void release(Xid xid) {
    reserved.remove(withoutFormat(xid));
  }

  /** As in MySQL, ids that differ only in their format are duplicates. */
  private static Xid withoutFormat(Xid xid) {
    return new Xid(0, xid.gtridHex(), xid.bqualHex());
  }

  @Override
  public void prepare(Xid xid, Transaction transaction) {
    EngineTransaction own = (EngineTransaction) transaction;
    Client client = own.lockOwner().client();
    try {
      prepared.put(xid, new Branch(own, writeRecords(xid, own)));
    } catch (RuntimeException e) {
      release(xid);
      own.rollback();
      throw e;
    }
    awaitDurable(client);
  }

  private void awaitDurable(Client client) {
    transactions
        .log()
        .waitDurable(transactions.log().newestLsn(), () -> client != null && client.killed());
  }

  private long writeRecords(Xid xid, EngineTransaction transaction) {
    UndoSegment segment = transaction.detach();
    new StoredLocks(transactions, transaction).write(segment, transaction.id(), true);
    MetadataTickets tables = transaction.lockOwner().metadata();
    PrepareRecord record =
        new PrepareRecord(
            xid,
            transaction.isolation(),
            tables.names(MetadataMode.SHARED_READ),
            tables.names(MetadataMode.SHARED_WRITE));
    return undo.append(segment, UndoLayout.KIND_PREPARE, transaction.id(), record.encode());
  }

  @Override
  public boolean commit(Xid xid) {
    return commit(xid, null);
  }

  @Override
  public boolean commit(Xid xid, Client client) {
    return complete(xid, client, branch -> branch.transaction.commit());
  }

  @Override
  public boolean rollback(Xid xid) {
    return rollback(xid, null);
  }

  @Override
  public boolean rollback(Xid xid, Client client) {
    return complete(
        xid,
        client,
        branch -> {
          // First, so that a crash cannot leave a half-undone transaction that could still commit.
          undo.changeKind(branch.position, UndoLayout.KIND_PREPARE_ABORTED);
          branch.transaction.rollback();
          awaitDurable(client);
        });
  }

  /** A branch is reported as unknown only after its outcome is durable. */
  private boolean complete(Xid xid, Client client, Consumer<Branch> outcome) {
    Branch branch = prepared.get(xid);
    if (branch == null) {
      return false;
    }
    synchronized (branch) {
      if (!branch.equals(prepared.get(xid))) {
        return false;
      }
      if (unconfirmed.contains(xid)) {
        awaitDurable(client);
        forget(xid);
        return false;
      }
      if (!branch.transaction.active()) {
        throw new EngineException.NotServing(
            "the outcome of XA transaction " + xid + " could not be made durable");
      }
      branch.transaction.client(client);
      try {
        outcome.accept(branch);
      } catch (EngineException.StorageFailure e) {
        if (client != null && client.killed() && !branch.transaction.active()) {
          unconfirmed.add(xid);
        }
        throw e;
      }
      forget(xid);
      return true;
    }
  }

  private void forget(Xid xid) {
    unconfirmed.remove(xid);
    prepared.remove(xid);
    release(xid);
  }

  @Override
  public List<Xid> prepared() {
    return prepared.keySet().stream().sorted(Comparator.comparing(Xid::toString)).toList();
  }

  @Override
  public long lockBytes(Xid xid) {
    Branch branch = prepared.get(xid);
    return branch == null ? 0 : branch.transaction.lockBytes();
  }

  public boolean none() {
    return prepared.isEmpty();
  }

  /**
   * At startup: restores the prepared transactions among the unfinished ones, with their locks.
   * Returns the others, which must be rolled back.
   */
  public List<UndoSegments.Loser> recover(
      List<UndoSegments.Loser> unfinished, Function<KeyRangeLock, LockedIndex> indexes) {
    List<UndoSegments.Loser> losers = new ArrayList<>();
    for (UndoSegments.Loser found : unfinished) {
      UndoLog.Entry last = undo.backward(found.segment().end(), found.start());
      if (last.kind() == UndoLayout.KIND_PREPARE) {
        restore(found, last, indexes);
      } else {
        losers.add(found);
      }
    }
    return losers;
  }

  private void restore(
      UndoSegments.Loser found, UndoLog.Entry last, Function<KeyRangeLock, LockedIndex> indexes) {
    PrepareRecord record = PrepareRecord.decode(last.body());
    EngineTransaction transaction = transactions.begin(record.isolation(), false);
    transaction.resume(found);
    record.read().forEach(name -> transaction.lockMetadata(name, MetadataMode.SHARED_READ));
    record.written().forEach(name -> transaction.lockMetadata(name, MetadataMode.SHARED_WRITE));
    new StoredLocks(transactions, transaction).restore(found.start(), last.position(), indexes);
    reserve(record.xid());
    prepared.put(record.xid(), new Branch(transaction, last.position()));
    LOG.warn(
        "XA transaction {} is prepared and keeps its locks until XA COMMIT or XA ROLLBACK",
        record.xid());
  }
}
