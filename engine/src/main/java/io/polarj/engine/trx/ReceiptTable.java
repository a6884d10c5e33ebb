package io.polarj.engine.trx;

import io.polarj.engine.api.Receipts;
import io.polarj.engine.api.Receipts.Lookup;
import io.polarj.engine.api.Receipts.Missing;
import io.polarj.engine.api.Receipts.Receipt;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The latest receipt of each session, bounded in size and age. Each checkpoint logs the whole
 * table, so recovery rebuilds it from the redo that it reads anyway.
 *
 * <p>The table has every unreleased receipt above its <i>horizon</i>. Discarding one raises the
 * horizon, so a missing receipt is never mistaken for a missing commit.
 *
 * <p>The horizon can pass the start of a long command. Each checkpoint therefore renews the entry
 * of every running command's session, which proves that the session has no later receipt. A session
 * without a receipt gets a <i>placeholder</i>: an empty one with the negated number of its command.
 * Thread-safe.
 */
@NullMarked
public final class ReceiptTable {
  /** The table shares a redo group with the transaction state and the DDL locks. */
  static final int MAX_BYTES = 256 * 1024;

  /** Beyond this, the oldest large contents are dropped, so that they displace no outcome. */
  private static final int MAX_LARGE_BYTES = MAX_BYTES / 2;

  /** Counted from the commit, or from the recovery that found it. */
  static final Duration RETENTION = Duration.ofMinutes(10);

  /** Their placeholders take less than a quarter of the table. */
  private static final int MAX_RENEWED_SESSIONS = 2048;

  private static final int ID_BYTES = 2 * Long.BYTES;
  private static final int ENTRY_HEADER_BYTES = Long.BYTES + Integer.BYTES;

  private record Entry(Receipt receipt, long lsn, long addedNanos) {
    int bytes() {
      return ENTRY_HEADER_BYTES + ID_BYTES + receipt.content().length;
    }

    /** This command and all later ones of the session have not committed. */
    long firstUncommitted() {
      return receipt.command() < 0 ? -receipt.command() : receipt.command() + 1;
    }
  }

  private final LongSupplier nanoTime;

  /** By session, in the order in which they were added or renewed. */
  private final SequencedMap<Long, Entry> entries = new LinkedHashMap<>();

  /** The entries with a large content, in the same order. */
  private final SequencedMap<Long, Entry> large = new LinkedHashMap<>();

  /** By session, the command that runs and has not committed. */
  private final Map<Long, Long> running = new ConcurrentHashMap<>();

  private int bytes;
  private int largeBytes;
  private long horizonLsn;
  private boolean stateRecovered;

  public ReceiptTable(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  void commandBegins(long session, long command) {
    running.put(session, command);
  }

  void commandEnded(long session) {
    running.remove(session);
  }

  /** Calls must be in LSN order. */
  synchronized void add(Receipt receipt, long lsn) {
    commandEnded(receipt.session());
    put(receipt, lsn);
  }

  private void put(Receipt receipt, long lsn) {
    release(receipt.session());
    Entry entry = new Entry(receipt, lsn, nanoTime.getAsLong());
    entries.put(receipt.session(), entry);
    bytes += entry.bytes();
    if (receipt.content().length > Receipts.SMALL_CONTENT_BYTES) {
      large.put(receipt.session(), entry);
      largeBytes += entry.bytes();
    }
    while (largeBytes > MAX_LARGE_BYTES) {
      dropOldestContent();
    }
    while (bytes > MAX_BYTES) {
      discardOldest();
    }
  }

  synchronized void release(long session) {
    Entry entry = entries.remove(session);
    if (entry != null) {
      bytes -= entry.bytes();
      largeBytes -= large.remove(session) == null ? 0 : entry.bytes();
    }
  }

  private void dropOldestContent() {
    Entry oldest = large.pollFirstEntry().getValue();
    Receipt bare = new Receipt(oldest.receipt.session(), oldest.receipt.command(), new byte[0]);
    entries.put(bare.session(), new Entry(bare, oldest.lsn, oldest.addedNanos));
    largeBytes -= oldest.bytes();
    bytes -= oldest.receipt.content().length;
  }

  private void discardOldest() {
    Entry oldest = entries.firstEntry().getValue();
    release(oldest.receipt.session());
    horizonLsn = Math.max(horizonLsn, oldest.lsn);
  }

  /** Any commit of the command must lie above {@code afterLsn}. */
  synchronized Lookup find(long session, long command, long afterLsn) {
    Entry entry = entries.get(session);
    if (entry != null && command >= entry.firstUncommitted()) {
      return Missing.NOT_COMMITTED;
    }
    if (entry != null && entry.receipt.command() >= command) {
      return entry.receipt.command() == command ? entry.receipt : Missing.UNKNOWN;
    }
    return afterLsn >= horizonLsn ? Missing.NOT_COMMITTED : Missing.UNKNOWN;
  }

  /** The payload of a RECEIPT record. */
  static byte[] encode(Receipt receipt) {
    return ByteBuffer.allocate(ID_BYTES + receipt.content().length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(receipt.session())
        .putLong(receipt.command())
        .put(receipt.content())
        .array();
  }

  private static Receipt decode(byte[] payload) {
    return new Receipt(
        LogicalPayload.field(payload, 0),
        LogicalPayload.field(payload, 1),
        Arrays.copyOfRange(payload, ID_BYTES, payload.length));
  }

  /**
   * Discards the expired receipts, and returns the payload of a RECEIPT_STATE record: the u64
   * horizon, and {u64 LSN, u32 length, RECEIPT payload} for each receipt.
   */
  synchronized byte[] checkpoint() {
    running.entrySet().stream()
        .limit(MAX_RENEWED_SESSIONS)
        .forEach(it -> renew(it.getKey(), it.getValue()));
    long now = nanoTime.getAsLong();
    while (!entries.isEmpty()
        && now - entries.firstEntry().getValue().addedNanos > RETENTION.toNanos()) {
      discardOldest();
    }
    ByteBuffer out = ByteBuffer.allocate(Long.BYTES + bytes).order(ByteOrder.LITTLE_ENDIAN);
    out.putLong(horizonLsn);
    for (Entry entry : entries.values()) {
      byte[] payload = encode(entry.receipt);
      out.putLong(entry.lsn).putInt(payload.length).put(payload);
    }
    return out.array();
  }

  private void renew(long session, long runningCommand) {
    Entry entry = entries.get(session);
    if (entry == null) {
      put(new Receipt(session, -runningCommand, new byte[0]), 0);
    } else {
      put(entry.receipt, entry.lsn);
    }
  }

  /** Receives each logical record that recovery reads. */
  public synchronized void recover(long endLsn, int type, byte[] payload) {
    if (type == LogicalType.RECEIPT.code()) {
      add(decode(payload), endLsn);
    } else if (type == LogicalType.RECEIPT_STATE.code()) {
      restore(payload);
    }
  }

  private void restore(byte[] state) {
    entries.clear();
    large.clear();
    bytes = 0;
    largeBytes = 0;
    horizonLsn = LogicalPayload.field(state, 0);
    stateRecovered = true;
    ByteBuffer in = ByteBuffer.wrap(state).order(ByteOrder.LITTLE_ENDIAN).position(Long.BYTES);
    while (in.hasRemaining()) {
      requireBytes(in, ENTRY_HEADER_BYTES);
      long lsn = in.getLong();
      int length = in.getInt();
      requireBytes(in, length);
      byte[] payload = new byte[length];
      in.get(payload);
      add(decode(payload), lsn);
    }
  }

  private static void requireBytes(ByteBuffer in, int count) {
    if (count < 0 || count > in.remaining()) {
      throw new EngineException.Corruption("a RECEIPT_STATE record ends inside a receipt");
    }
  }

  /**
   * Ends a recovery. Without a state record, nothing is known of the redo before its checkpoint.
   */
  public synchronized void recoveredFrom(long checkpointLsn) {
    if (!stateRecovered) {
      horizonLsn = Math.max(horizonLsn, checkpointLsn);
    }
  }
}
