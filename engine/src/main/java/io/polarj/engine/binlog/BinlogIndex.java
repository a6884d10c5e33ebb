package io.polarj.engine.binlog;

import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/**
 * The rows of the dictionary's tree that list the files of the binary log. The log is on while
 * there is a file. Writing a file's row commits the bytes that were appended to it. Big-endian.
 * Thread-safe.
 *
 * <pre>
 * 'B' 0              u64 first transaction id, u64 fork LSN, u64 next file number, counts
 * 'B' 1 u64 number   u64 tablespace, u64 size, counts, source, u64 last transaction,
 *                    u64 modified ms, u8 closed, u64 created ms, u64 start LSN, u64 end LSN
 * counts:            u32 length, {source, u64 transactions}...
 * </pre>
 */
final class BinlogIndex {
  private static final byte[] HISTORY = {'B', 0};
  private static final byte[] FILES = {'B', 1};

  /**
   * What outlasts the files.
   *
   * @param firstTrxId transactions with lower ids began before the log was turned on
   * @param forkLsn the commits above it need a new source; 0 if the database is not a new copy
   * @param nextNumber the number of the first file when the log is next turned on
   * @param executed the transactions that precede that file
   */
  record History(long firstTrxId, long forkLsn, long nextNumber, Map<UUID, Long> executed) {
    static final History NONE = new History(0, 0, 1, Map.of());

    History withFork(long lsn) {
      return new History(firstTrxId, lsn, nextNumber, executed);
    }
  }

  private final BTree tree;

  BinlogIndex(BTree dictionaryTree) {
    tree = dictionaryTree;
  }

  History history() {
    byte[] row = tree.get(HISTORY);
    return row == null
        ? History.NONE
        : decode(row, in -> new History(in.getLong(), in.getLong(), in.getLong(), getCounts(in)));
  }

  long put(History history) {
    ByteBuffer out = allocate(history.executed);
    out.putLong(history.firstTrxId).putLong(history.forkLsn).putLong(history.nextNumber);
    putCounts(out, history.executed);
    return tree.put(HISTORY, written(out));
  }

  boolean hasFiles() {
    return tree.scan(KeyBounds.prefix(FILES), false).next();
  }

  /** Oldest first. */
  List<StoredFile> files() {
    List<StoredFile> files = new ArrayList<>();
    TreeCursor rows = tree.scan(KeyBounds.prefix(FILES), false);
    while (rows.next()) {
      files.add(decodeFile(ByteBuffer.wrap(rows.key()).getLong(FILES.length), rows.value()));
    }
    return files;
  }

  /** Null if there is none. */
  StoredFile file(long number) {
    byte[] row = tree.get(key(number));
    return row == null ? null : decodeFile(number, row);
  }

  /** Returns the LSN. */
  long put(StoredFile stored) {
    BinlogFile file = stored.file();
    ByteBuffer out = allocate(file.previous()).putLong(file.id()).putLong(file.sizeBytes());
    putCounts(out, file.previous());
    putSource(out, file.source()).putLong(file.lastTransaction()).putLong(file.modifiedMillis());
    out.put((byte) (file.closed() ? 1 : 0)).putLong(stored.createdMillis());
    out.putLong(stored.startLsn()).putLong(stored.endLsn());
    return tree.put(key(file.number()), written(out));
  }

  /** Returns the LSN. */
  long remove(long number) {
    return tree.modify(key(number), _ -> null);
  }

  private static byte[] key(long number) {
    return ByteBuffer.allocate(FILES.length + Long.BYTES).put(FILES).putLong(number).array();
  }

  private static StoredFile decodeFile(long number, byte[] row) {
    return decode(
        row,
        in ->
            new StoredFile(
                new BinlogFile(
                    in.getLong(),
                    number,
                    in.getLong(),
                    getCounts(in),
                    getSource(in),
                    in.getLong(),
                    in.getLong(),
                    in.get() != 0),
                in.getLong(),
                in.getLong(),
                in.getLong()));
  }

  private static <T> T decode(byte[] row, Function<ByteBuffer, T> fields) {
    try {
      return fields.apply(ByteBuffer.wrap(row));
    } catch (BufferUnderflowException e) {
      throw new EngineException.Corruption("dictionary: a row of the binary log is truncated");
    }
  }

  private static ByteBuffer allocate(Map<UUID, Long> counts) {
    return ByteBuffer.allocate(128 + 24 * counts.size());
  }

  private static byte[] written(ByteBuffer out) {
    byte[] row = new byte[out.position()];
    out.get(0, row);
    return row;
  }

  private static void putCounts(ByteBuffer out, Map<UUID, Long> counts) {
    out.putInt(counts.size());
    new TreeMap<>(counts).forEach((source, count) -> putSource(out, source).putLong(count));
  }

  private static Map<UUID, Long> getCounts(ByteBuffer in) {
    Map<UUID, Long> counts = new HashMap<>();
    for (int i = in.getInt(); i > 0; i--) {
      counts.put(getSource(in), in.getLong());
    }
    return counts;
  }

  private static ByteBuffer putSource(ByteBuffer out, UUID source) {
    return out.putLong(source.getMostSignificantBits()).putLong(source.getLeastSignificantBits());
  }

  private static UUID getSource(ByteBuffer in) {
    return new UUID(in.getLong(), in.getLong());
  }
}
