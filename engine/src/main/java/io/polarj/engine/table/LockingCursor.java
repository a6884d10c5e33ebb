package io.polarj.engine.table;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.btree.ScanAhead;
import io.polarj.engine.codec.EntryCursor;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.trx.EngineTransaction;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/**
 * A locking scan, which returns the latest version of each row. It locks index records as {@link
 * ScanLocks} prescribes. Through a secondary index it also locks each row's clustered record,
 * unless the scan is shared and the index covers it.
 *
 * <p>Each step finds the position after the last record that the scan has passed, and reads and
 * locks the next record under the leaf's latch. A record that is inserted while the scan waits is
 * therefore found. No latch is held between steps, and a step descends the tree only if its leaf
 * has changed. Not thread-safe.
 */
final class LockingCursor implements EntryCursor {
  private enum Step {
    LOCKED,
    BLOCKED,
    NO_RECORD
  }

  private final TableData table;
  private final IndexTree index;
  private final VersionReader reader;
  private final EngineTransaction transaction;
  private final ScanLocks rules;
  private final ReadMode mode;
  private final boolean covering;
  private final LongAdder reads;
  private final ScanAhead ahead;

  /** The condition of a semi-consistent scan, or null. */
  private Predicate<Row> condition;

  /** The scan continues at this key, or below it in reverse. Null is the edge of the index. */
  private byte[] position;

  /** The leaf of the last step, or null. */
  private IndexLeaf.Bookmark bookmark;

  /** The slot that the scan visits next if the bookmarked leaf is unchanged. */
  private int nextSlot;

  private Savepoint skipWrittenSince;
  private boolean rowsWithoutGaps;
  private byte[] key;
  private byte[] value;
  private boolean ended;

  LockingCursor(
      TableData table,
      IndexTree index,
      VersionReader reader,
      EngineTransaction transaction,
      ScanLocks rules,
      ReadMode mode,
      boolean indexOnly,
      LongAdder reads) {
    this.table = table;
    this.index = index;
    this.reader = reader;
    this.transaction = transaction;
    this.rules = rules;
    this.mode = mode;
    this.covering = index.hasPostings() || (indexOnly && mode.lock() == LockMode.SHARED);
    this.reads = reads;
    this.ahead =
        new ScanAhead(
            rules.reverse() ? rules.bounds().low() : rules.bounds().high(), rules.reverse());
    this.position = rules.reverse() ? rules.bounds().high() : rules.bounds().low();
  }

  @Override
  public void readSemiConsistently(Predicate<Row> matches) {
    if (!transaction.isolation().locksGaps() && index.def().primary() && !rules.unique()) {
      condition = matches;
    }
  }

  @Override
  public void lockRowsWithoutGaps() {
    rowsWithoutGaps = true;
  }

  @Override
  public void skipRowsWrittenSince(Savepoint savepoint) {
    skipWrittenSince = savepoint;
  }

  private boolean alreadyWritten(Row row) {
    return skipWrittenSince != null
        && row instanceof ClusteredRow stored
        && transaction.wroteSince(
            skipWrittenSince, Version.trx(stored.head()), Version.pointer(stored.head()));
  }

  @Override
  public Row next() {
    while (!ended) {
      transaction.requireActive();
      int locksBefore = transaction.rowLocks();
      if (lockNextRecord()) {
        Row row = currentRow();
        if (row != null && !alreadyWritten(row)) {
          reads.increment();
          return row;
        }
      }
      transaction.releaseUnmatchedRowLocks(locksBefore);
    }
    return null;
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public Row reread(byte[] entryKey, Row earlier) {
    if (!(earlier instanceof ClusteredRow stored)) {
      return earlier;
    }
    Row row = reader.locked(transaction, stored.key(), mode);
    return row != null
            && !alreadyWritten(row)
            && index.codec().isEntryOf(entryKey, row, table.rowId(stored.key()))
        ? row
        : null;
  }

  /** Makes one attempt. Returns true if it has locked a live record of the range. */
  private boolean lockNextRecord() {
    Step step = step(condition == null ? mode.onConflict() : LockWait.SKIP_LOCKED);
    if (step == Step.BLOCKED && condition != null) {
      Row committed = reader.lastCommitted(transaction, key, mode);
      if (committed == null || !condition.test(committed)) {
        passRecord();
        return false;
      }
      step = step(mode.onConflict());
    }
    if (step == Step.BLOCKED && !transaction.locks().resolveConflict(index, mode.onConflict())) {
      passRecord();
    }
    return step == Step.LOCKED;
  }

  private Step step(LockWait onConflict) {
    return rules.reverse() ? stepDown(onConflict) : stepUp(onConflict);
  }

  /** Latches the leaf of the position, and sets {@link #nextSlot}. */
  private IndexLeaf latchPosition() {
    IndexLeaf leaf = bookmark == null ? null : bookmark.latchIfUnchanged();
    if (leaf != null) {
      return leaf;
    }
    if (bookmark != null) {
      ahead.lostLeaf();
    }
    boolean reverse = rules.reverse();
    leaf =
        reverse
            ? index.tree().latchLeafBelow(position, ahead)
            : index.tree().latchLeafFrom(position, ahead);
    try {
      int above = position != null ? leaf.lowerBound(position) : reverse ? leaf.count() : 0;
      nextSlot = reverse ? above - 1 : above;
    } catch (RuntimeException e) {
      leaf.close();
      throw e;
    }
    bookmark = leaf.bookmark();
    return leaf;
  }

  private Step stepUp(LockWait onConflict) {
    try (IndexLeaf leaf = latchPosition()) {
      while (nextSlot < leaf.count()) {
        Step step = visit(leaf, nextSlot, onConflict);
        if (step != Step.NO_RECORD || ended) {
          return step;
        }
      }
      transaction.locks().lockGap(index, leaf, leaf.count(), mode.lock());
      return continueAt(leaf.highFence());
    }
  }

  private Step stepDown(LockWait onConflict) {
    try (IndexLeaf leaf = latchPosition()) {
      transaction.locks().lockGap(index, leaf, nextSlot + 1, mode.lock());
      while (nextSlot >= 0) {
        Step step = visit(leaf, nextSlot, onConflict);
        if (step != Step.NO_RECORD || ended) {
          return step;
        }
      }
      return continueAt(leaf.lowFence());
    }
  }

  private Step continueAt(byte[] fence) {
    ahead.finishedLeaf();
    position = fence;
    bookmark = null;
    ended = fence == null;
    return Step.NO_RECORD;
  }

  private Step visit(IndexLeaf leaf, int slot, LockWait onConflict) {
    key = leaf.key(slot);
    value = leaf.valuePrefix(slot, table.prefixBytes(mode));
    boolean deleted = index.deleted(value);
    boolean inRange = rules.bounds().contains(key);
    RowLockMode lock = inRange ? lockInRange(deleted) : rules.pastRange();
    if (lock != null
        && VersionReader.needsLock(transaction, value, deleted)
        && !transaction
            .locks()
            .lock(index.target(leaf.pageId(), slot, key, value), lock, onConflict)) {
      return Step.BLOCKED;
    }
    passRecord();
    return inRange && !deleted ? Step.LOCKED : Step.NO_RECORD;
  }

  private RowLockMode lockInRange(boolean deleted) {
    return rowsWithoutGaps && !deleted
        ? RowLockMode.record(mode.lock())
        : rules.inRange(key, deleted);
  }

  private void passRecord() {
    ended = !rules.bounds().contains(key) || rules.isLast(key, index.deleted(value));
    position = rules.reverse() ? key : Arrays.copyOf(key, key.length + 1);
    nextSlot += rules.reverse() ? -1 : 1;
  }

  /** The row of the locked record, or null if SKIP LOCKED skips its clustered record. */
  private Row currentRow() {
    if (index.def().primary()) {
      return reader.lockedRow(key, value, mode);
    }
    if (covering && !index.codec().isShortened(key)) {
      return index.codec().row(key);
    }
    // The lock on the entry keeps any change of its key from committing, so the row matches it.
    return reader.locked(transaction, index.codec().clusteredKey(key), mode);
  }

  @Override
  public void close() {
    ended = true;
  }
}
