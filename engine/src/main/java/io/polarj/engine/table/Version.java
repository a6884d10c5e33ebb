package io.polarj.engine.table;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.trx.BytePatch;
import io.polarj.engine.trx.UndoLog;
import io.polarj.engine.trx.UndoRecord;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * The stored forms, little-endian. A row version in the clustered tree: {u64 transaction id, u64
 * roll pointer, u8 flags, columns as {@code RowCodec} writes them}. The value of a secondary entry:
 * {u64 transaction id, u8 flags}. Flag 1: deleted.
 */
final class Version {
  static final int HEADER = 17;
  static final int DELETED = 1;
  private static final int POINTER = 8;
  private static final int FLAGS = 16;
  private static final int ENTRY_FLAGS = 8;
  static final int ENTRY_BYTES = 9;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private Version() {}

  static long trx(byte[] version) {
    return (long) LONG.get(version, 0);
  }

  static long pointer(byte[] version) {
    return (long) LONG.get(version, POINTER);
  }

  static int flags(byte[] version) {
    return version[FLAGS] & 0xff;
  }

  static boolean deleted(byte[] version) {
    return (version[FLAGS] & DELETED) != 0;
  }

  /** Whether both exist and are the same version of a row. */
  static boolean same(byte[] a, byte[] b) {
    return a != null && b != null && pointer(a) == pointer(b) && trx(a) == trx(b);
  }

  /** The version that the undo record restores, or null before an insert. */
  static byte[] before(byte[] version, UndoRecord undo) {
    long trx = undo.previousTrx();
    return switch (undo.kind()) {
      case INSERT -> null;
      case UPDATE -> of(trx, undo.previousPointer(), undo.previousFlags(), undo.before());
      case DELETE -> withHeader(version, trx, undo.previousPointer(), undo.previousFlags());
      case PATCH ->
          stamp(
              checked(BytePatch.apply(undo.before(), version)),
              trx,
              undo.previousPointer(),
              undo.previousFlags());
    };
  }

  /**
   * Like {@link #before}, for a version of {@code length} bytes and an undo record that may both be
   * cut. Returns null if they determine fewer than the first {@code bytes} of the result.
   */
  static byte[] prefixBefore(byte[] version, int length, UndoLog.Prefix prefix, int bytes) {
    UndoRecord undo = prefix.record();
    if (undo.kind() != UndoRecord.Kind.PATCH) {
      byte[] before = before(version, undo);
      return prefix.cut() && before.length < bytes ? null : before;
    }
    int maxBytes = Math.clamp((long) bytes + PageLayout.PAGE_BYTES, 0, Integer.MAX_VALUE);
    byte[] before = BytePatch.applyToPrefix(undo.before(), prefix.cut(), version, length, maxBytes);
    return before.length < Math.min(bytes, BytePatch.resultLength(undo.before()))
        ? null
        : stamp(checked(before), undo.previousTrx(), undo.previousPointer(), undo.previousFlags());
  }

  static byte[] checked(byte[] version) {
    if (version != null && version.length < HEADER) {
      throw new EngineException.Corruption("row version of " + version.length + " bytes");
    }
    return version;
  }

  /** Fills in the header of an encoded row. */
  static byte[] stamp(byte[] version, long trx, long pointer, int flags) {
    LONG.set(version, 0, trx);
    LONG.set(version, POINTER, pointer);
    version[FLAGS] = (byte) flags;
    return version;
  }

  static byte[] withHeader(byte[] version, long trx, long pointer, int flags) {
    return stamp(version.clone(), trx, pointer, flags);
  }

  static byte[] of(long trx, long pointer, int flags, byte[] columns) {
    byte[] version = new byte[HEADER + columns.length];
    System.arraycopy(columns, 0, version, HEADER, columns.length);
    return stamp(version, trx, pointer, flags);
  }

  static byte[] columns(byte[] version) {
    byte[] columns = new byte[version.length - HEADER];
    System.arraycopy(version, HEADER, columns, 0, columns.length);
    return columns;
  }

  /**
   * Zeroes the header of a live row version or entry, if every snapshot sees its writer. Returns
   * whether the header is zero. A delete mark keeps its header, by which purge recognizes it.
   */
  static boolean clearHeader(byte[] value, boolean clustered, LongPredicate seenByAll) {
    boolean clears =
        !(clustered ? deleted(checked(value)) : entryDeleted(value)) && seenByAll.test(trx(value));
    if (clears) {
      Arrays.fill(value, 0, clustered ? FLAGS : ENTRY_FLAGS, (byte) 0);
    }
    return clears;
  }

  static boolean isCleared(byte[] version) {
    return trx(version) == 0;
  }

  static byte[] entry(long trx, int flags) {
    byte[] entry = new byte[ENTRY_BYTES];
    LONG.set(entry, 0, trx);
    entry[ENTRY_FLAGS] = (byte) flags;
    return entry;
  }

  static boolean entryDeleted(byte[] entry) {
    if (entry.length != ENTRY_BYTES) {
      throw new EngineException.Corruption("index entry of " + entry.length + " bytes");
    }
    return (entry[ENTRY_FLAGS] & DELETED) != 0;
  }
}
