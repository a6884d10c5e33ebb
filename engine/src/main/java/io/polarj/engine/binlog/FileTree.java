package io.polarj.engine.binlog;

import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.KeyChange;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.platform.Invariant;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The contents of one file of the binary log: a B+tree in a tablespace of its own, so that expiry
 * removes a file without reading it. Rows past the end in {@link BinlogIndex} are not part of the
 * file. Big-endian. Thread-safe.
 *
 * <pre>
 * 0 u64 commit LSN   u64 transaction number, u64 offset at which the transaction begins
 * 1 u64 offset       the bytes that end at this offset
 * </pre>
 */
final class FileTree {
  /** Four chunks fill a leaf. */
  static final int CHUNK_BYTES = 3800;

  private static final int ROOT_PAGE = 1;
  private static final int READ_BYTES = 256 << 10;
  private static final int REMOVAL_BATCH = 1024;
  private static final byte TRANSACTION = 0;
  private static final byte CHUNK = 1;

  /** Where a transaction begins. */
  record Start(long transaction, long offset) {}

  record Row(byte[] key, byte[] value) implements KeyChange {
    @Override
    public byte[] apply(byte[] current) {
      return value;
    }
  }

  private final BTree tree;

  FileTree(MtrSource mtrs, TreeLatches latches, long id) {
    tree = new BTree(mtrs, latches, Math.toIntExact(id), ROOT_PAGE, id);
  }

  /** Creates the tree in an empty tablespace. */
  static void create(Kernel kernel, int spaceId) {
    try (Mtr mtr = kernel.begin()) {
      Invariant.check(
          BTree.create(mtr, spaceId, spaceId) == ROOT_PAGE, "FileTree", "the tablespace is in use");
      mtr.commit();
    }
  }

  static Row start(long commitLsn, long transaction, long offset) {
    return new Row(
        key(TRANSACTION, commitLsn),
        ByteBuffer.allocate(2 * Long.BYTES).putLong(transaction).putLong(offset).array());
  }

  static Row chunk(long endOffset, byte[] bytes) {
    return new Row(key(CHUNK, endOffset), bytes);
  }

  void put(List<Row> rows) {
    tree.modifyAll(rows);
  }

  /** The bytes from the offset on, in whole chunks up to a limit. */
  byte[] read(BinlogFile file, long offset) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    TreeCursor chunks = tree.ascending(key(CHUNK, offset + 1), null);
    for (long at = offset;
        at < file.sizeBytes() && bytes.size() < READ_BYTES;
        at = offset + bytes.size()) {
      byte[] chunk = chunks.next() ? chunks.value() : null;
      long end = chunk == null ? 0 : ByteBuffer.wrap(chunks.key()).getLong(1);
      if (chunk == null || end - chunk.length > at) {
        throw new EngineException.Corruption(file.name() + " has no bytes at offset " + at);
      }
      bytes.write(
          chunk, (int) (at - (end - chunk.length)), (int) (Math.min(end, file.sizeBytes()) - at));
    }
    return bytes.toByteArray();
  }

  /** The first transaction that committed above the LSN and has at least that number, or null. */
  Start find(long afterLsn, long transaction) {
    TreeCursor rows = tree.ascending(key(TRANSACTION, afterLsn + 1), key(CHUNK, 0));
    while (rows.next()) {
      ByteBuffer value = ByteBuffer.wrap(rows.value());
      if (value.getLong(0) >= transaction) {
        return new Start(value.getLong(), value.getLong());
      }
    }
    return null;
  }

  /** Removes what an interrupted publication has left past the file's end. */
  void truncate(StoredFile stored) {
    removeRange(key(TRANSACTION, stored.endLsn() + 1), key(CHUNK, 0));
    removeRange(key(CHUNK, stored.file().sizeBytes() + 1), null);
  }

  private void removeRange(byte[] low, byte[] high) {
    List<byte[]> keys = new ArrayList<>();
    do {
      keys.clear();
      TreeCursor rows = tree.ascending(low, high);
      while (keys.size() < REMOVAL_BATCH && rows.next()) {
        keys.add(rows.key());
      }
      tree.removeAll(keys, (_, _) -> true);
    } while (!keys.isEmpty());
  }

  TreeCheck.Report check() {
    return tree.check();
  }

  private static byte[] key(byte kind, long number) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(kind).putLong(number).array();
  }
}
