package io.polarj.engine.trx;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.KeyRangeLock;
import io.polarj.engine.lock.KeyRangeLocks;
import io.polarj.engine.lock.LockedIndex;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** A transaction's explicit row locks as consecutive LOCKS records in undo. */
@NullMarked
record StoredLocks(Transactions transactions, EngineTransaction transaction) {
  private static final int LOCKS_PER_RECORD = 100;

  /** Appends to a segment that {@code writerId} has leased. See {@link KeyRangeLocks#export}. */
  void write(UndoSegment segment, long writerId, boolean writesRemain) {
    List<KeyRangeLock> batch = new ArrayList<>();
    Runnable flush =
        () -> {
          transactions.awaitSpace();
          transactions.undoLog().append(segment, UndoLayout.KIND_LOCKS, writerId, encode(batch));
          batch.clear();
        };
    transaction
        .keyRangeLocks()
        .export(
            writesRemain,
            lock -> {
              batch.add(lock);
              if (batch.size() == LOCKS_PER_RECORD) {
                flush.run();
              }
            });
    if (!batch.isEmpty()) {
      flush.run();
    }
  }

  /** Grants the locks whose records directly precede {@code end}, and follow {@code start}. */
  void restore(long start, long end, Function<KeyRangeLock, LockedIndex> indexes) {
    UndoLog undo = transactions.undoLog();
    KeyRangeLocks locks = transaction.keyRangeLocks();
    for (UndoLog.Entry entry = undo.backward(end, start);
        entry != null && entry.kind() == UndoLayout.KIND_LOCKS;
        entry = undo.backward(entry.position(), start)) {
      decode(entry.body())
          .forEach(lock -> {
            LockedIndex index = indexes.apply(lock);
            if (!index.def().primary()) {
              transaction.deferral().observeEntries(lock.tableId());
            }
            locks.restore(index, lock);
          });
    }
  }

  private static byte[] encode(List<KeyRangeLock> locks) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (KeyRangeLock lock : locks) {
        lock.writeTo(out);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static List<KeyRangeLock> decode(byte[] body) {
    List<KeyRangeLock> locks = new ArrayList<>();
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
      while (in.available() > 0) {
        locks.add(KeyRangeLock.readFrom(in));
      }
    } catch (IOException e) {
      throw new EngineException.Corruption("malformed LOCKS undo record: " + e);
    }
    return locks;
  }
}
