package io.polarj.binlog.codec;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.convert.ImplicitDefault;
import io.polarj.sql.value.charset.TextCodec;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/**
 * The CRC-32 that MySQL's CHECKSUM TABLE computes over a row in its server's record format: the
 * NULL bits, and then each field. Fixed-size fields have the form that they have in a row event.
 * Not thread-safe.
 */
public final class RowChecksum {
  private final List<ColumnDef> columns;
  private final List<ColumnFormat.ValueWriter> writers;
  private final Object[] forNull;
  private final boolean reservesFirstBit;

  /** The columns in the order of their NULL bits, in which the virtual ones come last. */
  private final List<Integer> nullable;

  private final int nullBits;
  private final FieldWriter record = new FieldWriter();
  private final CRC32 crc = new CRC32();

  /** {@code defaults} gives a column's literal default, or null. A NULL field holds that value. */
  public RowChecksum(TableDef table, Function<ColumnDef, Object> defaults) {
    columns = table.columns();
    writers = columns.stream().map(column -> writer(column.type())).toList();
    forNull =
        columns.stream()
            .map(column -> column.nullable() ? contentOfNull(column, defaults) : null)
            .toArray();
    String format = table.options().getOrDefault("ROW_FORMAT", "");
    reservesFirstBit =
        !format.equalsIgnoreCase("DYNAMIC")
            && columns.stream().noneMatch(column -> varies(column.type()));
    nullable =
        IntStream.range(0, columns.size())
            .filter(i -> columns.get(i).nullable())
            .boxed()
            .sorted(Comparator.comparing(i -> columns.get(i).virtual()))
            .toList();
    nullBits = nullable.size() + (reservesFirstBit ? 1 : 0);
  }

  /** Null if the field is empty. */
  private static Object contentOfNull(ColumnDef column, Function<ColumnDef, Object> defaults) {
    ColumnType type = column.type();
    Object given = defaults.apply(column);
    return given != null || (varies(type) && type.kind() != TypeKind.JSON)
        ? given
        : ImplicitDefault.ofNull(type);
  }

  private static boolean varies(ColumnType type) {
    return switch (type.kind()) {
      case VARCHAR, TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, JSON, GEOMETRY -> true;
      case VARBINARY, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB, VECTOR -> true;
      default -> false;
    };
  }

  /** Strings have no length, and JSON counts as its text. */
  private static ColumnFormat.ValueWriter writer(ColumnType type) {
    TextCodec codec = TextCodec.of(type.collation());
    if (varies(type) || type.kind() == TypeKind.BINARY) {
      return (out, value) ->
          out.bytes(value instanceof String text ? codec.encode(text) : (byte[]) value);
    }
    if (type.kind() != TypeKind.CHAR) {
      return ColumnFormat.of(type).writer();
    }
    int width = type.length() * type.collation().characterSet().maxBytes();
    byte[] space = codec.encode(" ");
    return (out, value) -> {
      int end = out.length() + width;
      out.bytes(codec.encode((String) value));
      while (out.length() < end) {
        out.bytes(space);
      }
    };
  }

  public long of(Object[] row) {
    record.clear();
    writeNullBits(row);
    for (int i = 0; i < columns.size(); i++) {
      Object value = row[i] == null ? forNull[i] : row[i];
      if (value != null) {
        writers.get(i).write(record, value);
      }
    }
    crc.reset();
    crc.update(record.view());
    return crc.getValue();
  }

  /** MySQL sets the unused bits of the last byte, and all of them if it has no unused one. */
  private void writeNullBits(Object[] row) {
    int bytes = Math.ceilDiv(nullBits, Byte.SIZE);
    int start = record.skip(bytes);
    int bit = 0;
    if (reservesFirstBit) {
      record.setBit(start, bit++);
    }
    for (int column : nullable) {
      if (row[column] == null) {
        record.setBit(start, bit);
      }
      bit++;
    }
    for (bit = Math.max(0, bytes - 1) * Byte.SIZE + nullBits % Byte.SIZE;
        bit < bytes * Byte.SIZE;
        bit++) {
      record.setBit(start, bit);
    }
  }
}
