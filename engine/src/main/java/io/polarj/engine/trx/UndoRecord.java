package io.polarj.engine.trx;

import io.polarj.engine.codec.ByteSink;
import io.polarj.engine.codec.Varint;
import io.polarj.engine.error.EngineException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Undoes one row change, and leads a reader from a row version to the one before it. Immutable.
 *
 * <pre>
 * INSERT, UPDATE and DELETE:
 *   u64 table id, u16 key length, clustered key
 * UPDATE and DELETE:
 *   u64 transaction id, u64 roll pointer, u8 flags of the version before
 * UPDATE:
 *   u8  whether index entries changed
 *   u16 count of entries that the change added, each {u64 index id, u16 length, key};
 *       a count of 0xffff is followed by the actual count as u32
 *   the columns of the version before
 * PATCH, with all numbers as {@link Varint}:
 *   table id, key length, clustered key
 *   transaction id, roll pointer and flags of the version before
 *   count of added entries, each {index id, length, key}; the same for delete-marked entries
 *   the {@link BytePatch} from the new version to the one before
 * </pre>
 *
 * @param before the previous columns of an UPDATE, or the patch of a PATCH. A DELETE has only
 *     marked the row, so its columns are still those of the version before.
 */
public record UndoRecord(
    Kind kind,
    long trxId,
    long tableId,
    byte[] key,
    long previousTrx,
    long previousPointer,
    int previousFlags,
    boolean indexesChanged,
    List<IndexEntry> added,
    List<IndexEntry> removed,
    byte[] before) {
  /** The kind of change. The codes are part of the on-disk format. */
  public enum Kind {
    INSERT(1),
    /** An insert over a delete-marked row. In redo format 1, also every update. */
    UPDATE(2),
    DELETE(3),
    /** An update. */
    PATCH(4);

    final int code;

    Kind(int code) {
      this.code = code;
    }

    static Kind of(int code) {
      return switch (code) {
        case 1 -> INSERT;
        case 2 -> UPDATE;
        case 3 -> DELETE;
        case 4 -> PATCH;
        default -> throw new EngineException.Corruption("undo record of unknown kind " + code);
      };
    }
  }

  /** The key of a secondary index entry. */
  public record IndexEntry(long indexId, byte[] key) {}

  private static final byte[] NOTHING = {};
  private static final int LONG_COUNT = 0xffff;

  public static UndoRecord insert(long trxId, long tableId, byte[] key) {
    return new UndoRecord(
        Kind.INSERT, trxId, tableId, key, 0, 0, 0, false, List.of(), List.of(), NOTHING);
  }

  public static UndoRecord delete(
      long trxId, long tableId, byte[] key, long previousTrx, long previousPointer, int flags) {
    return new UndoRecord(
        Kind.DELETE,
        trxId,
        tableId,
        key,
        previousTrx,
        previousPointer,
        flags,
        true,
        List.of(),
        List.of(),
        NOTHING);
  }

  /**
   * Whether the change may have left delete marks. {@code undone}: it may have been rolled back.
   */
  boolean needsPurge(boolean undone) {
    return kind == Kind.INSERT ? undone : indexesChanged;
  }

  byte[] encode() {
    if (kind == Kind.PATCH) {
      return encodePatch();
    }
    int size = 8 + 2 + key.length;
    if (kind != Kind.INSERT) {
      size += 17;
    }
    if (kind == Kind.UPDATE) {
      size += 3 + (added.size() < LONG_COUNT ? 0 : Integer.BYTES) + before.length;
      size += entryBytes(added, 10);
    }
    ByteBuffer out = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    out.putLong(tableId).putShort((short) key.length).put(key);
    if (kind != Kind.INSERT) {
      out.putLong(previousTrx).putLong(previousPointer).put((byte) previousFlags);
    }
    if (kind == Kind.UPDATE) {
      out.put((byte) (indexesChanged ? 1 : 0)).putShort((short) Math.min(added.size(), LONG_COUNT));
      if (added.size() >= LONG_COUNT) {
        out.putInt(added.size());
      }
      for (IndexEntry entry : added) {
        out.putLong(entry.indexId).putShort((short) entry.key.length).put(entry.key);
      }
      out.put(before);
    }
    return out.array();
  }

  private static int entryBytes(List<IndexEntry> entries, int headerBytes) {
    int bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      bytes += headerBytes + entries.get(i).key.length;
    }
    return bytes;
  }

  /** The capacity is exact for a record without entries, which saves a copy. */
  private byte[] encodePatch() {
    int entryHeader = 2 * Varint.MAX_BYTES;
    int entries = 2 + entryBytes(added, entryHeader) + entryBytes(removed, entryHeader);
    int row = Varint.bytes(tableId) + Varint.bytes(key.length) + key.length;
    int previous =
        Varint.bytes(previousTrx) + Varint.bytes(previousPointer) + Varint.bytes(previousFlags);
    ByteSink out = new ByteSink(row + previous + entries + before.length);
    putKey(out, tableId, key);
    out.putVarint(previousTrx);
    out.putVarint(previousPointer);
    out.putVarint(previousFlags);
    putEntries(out, added);
    putEntries(out, removed);
    out.putAll(before);
    return out.toArray();
  }

  private static void putKey(ByteSink out, long owner, byte[] key) {
    out.putVarint(owner);
    out.putVarint(key.length);
    out.putAll(key);
  }

  private static void putEntries(ByteSink out, List<IndexEntry> entries) {
    out.putVarint(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      putKey(out, entries.get(i).indexId, entries.get(i).key);
    }
  }

  static UndoRecord decode(int code, long trxId, byte[] body) {
    Kind kind = Kind.of(code);
    ByteBuffer in = ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN);
    try {
      return kind == Kind.PATCH ? decodePatch(trxId, in) : decodeFixed(kind, trxId, in);
    } catch (BufferUnderflowException e) {
      throw new EngineException.Corruption("undo record of transaction " + trxId + " is truncated");
    }
  }

  /** Returns null if the prefix ends within the index entries, or shortly after them. */
  static UndoRecord decodePrefix(int code, long trxId, byte[] prefix) {
    try {
      UndoRecord record = decode(code, trxId, prefix);
      return record.before.length < 2 * Varint.MAX_BYTES ? null : record;
    } catch (EngineException.Corruption _) {
      // Decoding the whole body reports real damage.
      return null;
    }
  }

  private static UndoRecord decodeFixed(Kind kind, long trxId, ByteBuffer in) {
    long tableId = in.getLong();
    byte[] key = bytes(in, in.getShort() & 0xffff);
    if (kind == Kind.INSERT) {
      return insert(trxId, tableId, key);
    }
    long previousTrx = in.getLong();
    long previousPointer = in.getLong();
    int flags = in.get() & 0xff;
    if (kind == Kind.DELETE) {
      return delete(trxId, tableId, key, previousTrx, previousPointer, flags);
    }
    boolean indexesChanged = in.get() != 0;
    int count = in.getShort() & 0xffff;
    if (count == LONG_COUNT) {
      count = in.getInt();
    }
    List<IndexEntry> added = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long indexId = in.getLong();
      added.add(new IndexEntry(indexId, bytes(in, in.getShort() & 0xffff)));
    }
    return new UndoRecord(
        kind,
        trxId,
        tableId,
        key,
        previousTrx,
        previousPointer,
        flags,
        indexesChanged,
        added,
        List.of(),
        bytes(in, in.remaining()));
  }

  private static UndoRecord decodePatch(long trxId, ByteBuffer in) {
    long tableId = Varint.get(in);
    byte[] key = bytes(in, Varint.get(in, in.remaining()));
    long previousTrx = Varint.get(in);
    long previousPointer = Varint.get(in);
    int flags = Varint.get(in, 0xff);
    List<IndexEntry> added = entries(in);
    List<IndexEntry> removed = entries(in);
    return new UndoRecord(
        Kind.PATCH,
        trxId,
        tableId,
        key,
        previousTrx,
        previousPointer,
        flags,
        !added.isEmpty() || !removed.isEmpty(),
        added,
        removed,
        bytes(in, in.remaining()));
  }

  private static List<IndexEntry> entries(ByteBuffer in) {
    IndexEntry[] entries = new IndexEntry[Varint.get(in, in.remaining())];
    for (int i = 0; i < entries.length; i++) {
      long indexId = Varint.get(in);
      entries[i] = new IndexEntry(indexId, bytes(in, Varint.get(in, in.remaining())));
    }
    return List.of(entries);
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
