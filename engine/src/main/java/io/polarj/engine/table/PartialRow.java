package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A long row of which only a prefix has been read. The first use of a column beyond the prefix
 * reads the row again, at least to the end of that column. No latch may be held then. Not
 * thread-safe.
 */
@NullMarked
final class PartialRow implements ClusteredRow {
  private final TableData table;
  private final int length;
  private final IntFunction<byte[]> prefixes;
  private VersionedRow prefix;

  /** {@code prefixes} reads at least the given number of bytes of the same version. */
  PartialRow(TableData table, byte[] key, byte[] head, IntFunction<byte[]> prefixes) {
    this.table = table;
    this.length = table.length(head);
    this.prefixes = prefixes;
    this.prefix = new VersionedRow(table, key, head);
  }

  private VersionedRow through(int end) {
    int read = prefix.version().length;
    if (end > read) {
      // Doubling keeps the cost of a row with many long columns linear.
      prefix = new VersionedRow(table, key(), prefixes.apply(Math.max(end, 2 * read)));
    }
    return prefix;
  }

  /** At least that many bytes of the stored form. */
  byte[] prefix(int bytes) {
    return through(bytes).version();
  }

  private Row holding(int column) {
    return column == columns()
        ? prefix
        : through(table.rows().end(prefix.version(), Version.HEADER, column));
  }

  @Override
  public byte[] key() {
    return prefix.key();
  }

  @Override
  public byte[] head() {
    return prefix.version();
  }

  @Override
  public VersionedRow whole() {
    return through(length);
  }

  @Override
  public int columns() {
    return prefix.columns();
  }

  @Override
  public boolean isNull(int column) {
    return prefix.isNull(column);
  }

  @Override
  public @Nullable Object get(int column) {
    return holding(column).get(column);
  }

  @Override
  public long getLong(int column) {
    return prefix.getLong(column);
  }

  @Override
  public byte @Nullable [] getBytes(int column) {
    return holding(column).getBytes(column);
  }

  @Override
  public ImageCodec imageCodec() {
    return prefix.imageCodec();
  }

  /** The size of the whole row, so that it stays the same when more is read. */
  @Override
  public long heapBytes() {
    return prefix.heapBytes() - prefix.version().length + length;
  }
}
