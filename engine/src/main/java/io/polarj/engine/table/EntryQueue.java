package io.polarj.engine.table;

import io.polarj.engine.btree.KeyChange;
import io.polarj.engine.trx.EntryGates;
import io.polarj.engine.trx.Transactions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One statement's pending changes of non-unique secondary entries. Entries arrive in row order,
 * which is random in their index, and are written in key order, leaf by leaf. Their rows and undo
 * records are already written, so a crash needs only the usual rollback. No lock is checked: see
 * {@link EntryGates}. Thread-safe.
 */
final class EntryQueue implements EntryGates.Queue {
  private static final int ENTRY_OVERHEAD_BYTES = 56;

  /** Free space is checked after this many entries. */
  private static final int STEP_ENTRIES = 4096;

  /** A queue may always grow to this size, and beyond it while the shared budget lasts. */
  private static final long OWN_BYTES = 256 << 10;

  private static final long SHARED_BYTES =
      Math.min(Runtime.getRuntime().maxMemory() / 16, 32 << 20);
  private static final AtomicLong QUEUED_BYTES = new AtomicLong();

  /** The key's first eight bytes decide most comparisons without a cache miss on the key. */
  private record Entry(long prefix, byte[] key, byte[] value)
      implements KeyChange, Comparable<Entry> {
    Entry(byte[] key, byte[] value) {
      this(ByteBuffer.wrap(Arrays.copyOf(key, Long.BYTES)).getLong(), key, value);
    }

    @Override
    public int compareTo(Entry other) {
      return prefix != other.prefix
          ? Long.compareUnsigned(prefix, other.prefix)
          : Arrays.compareUnsigned(key, other.key);
    }

    @Override
    public byte[] apply(byte[] current) {
      return value;
    }

    @Override
    public boolean isBlind() {
      return true;
    }
  }

  private final Transactions transactions;
  private final EntryGates gates;
  private final long tableId;
  private final byte[] live;
  private final byte[] deleted;
  private final IdentityHashMap<IndexTree, List<Entry>> entries = new IdentityHashMap<>(4);
  private long bytes;

  EntryQueue(Transactions transactions, long tableId, long trxId) {
    this.transactions = transactions;
    this.gates = transactions.entryGates();
    this.tableId = tableId;
    this.live = Version.entry(trxId, 0);
    this.deleted = Version.entry(trxId, Version.DELETED);
  }

  /** Returns false if the caller must write the change itself. */
  synchronized boolean offer(EntryChange change) {
    if (change.index().def().unique() || (entries.isEmpty() && gates.observers(tableId) > 0)) {
      return false;
    }
    if (entries.isEmpty()) {
      gates.register(tableId, this);
    }
    List<Entry> queued = entries.computeIfAbsent(change.index(), _ -> new ArrayList<>());
    if (gates.observers(tableId) > 0) {
      apply();
      return false;
    }
    long added = add(queued, change.removed(), deleted) + add(queued, change.added(), live);
    bytes += added;
    if (QUEUED_BYTES.addAndGet(added) > SHARED_BYTES && bytes > OWN_BYTES) {
      apply();
    }
    return true;
  }

  private static long add(List<Entry> queued, List<byte[]> keys, byte[] value) {
    long bytes = 0;
    for (byte[] key : keys) {
      queued.add(new Entry(key, value));
      bytes += ENTRY_OVERHEAD_BYTES + key.length;
    }
    return bytes;
  }

  /** After an exception everything stays queued. Writing an entry twice is harmless. */
  @Override
  public synchronized void apply() {
    entries.forEach((index, queued) -> {
      queued.sort(null); // Stable: the last change wins.
      index.tree().modifyInSteps(queued, STEP_ENTRIES, transactions::awaitSpace);
    });
    discard();
  }

  synchronized void discard() {
    if (!entries.isEmpty()) {
      entries.clear();
      gates.unregister(tableId, this);
      QUEUED_BYTES.addAndGet(-bytes);
      bytes = 0;
    }
  }
}
