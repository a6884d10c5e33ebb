package io.polarj.binlog.codec;

import io.polarj.binlog.codec.ColumnFormat.ValueReader;
import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.GeneratedKey;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.protocol.reply.FieldType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The table that the following row events change. Immutable. */
@NullMarked
public final class TableMap {
  static final int ID_BYTES = 6;
  private static final int EXACT_BIT_LENGTHS = 1;

  /** Without it, a replica takes such a key for its own, and skips its first column. */
  private static final int HAS_GENERATED_KEY = 4;

  private final long id;
  private final ObjectName name;
  private final byte[] types;
  private final byte[] metadata;

  /** {@code formats} are those of the declared columns. */
  static BinlogEvent write(TableDef table, List<ColumnFormat> formats) {
    List<ColumnDef> columns = table.declaredColumns();
    FieldWriter out = new FieldWriter();
    int flags = EXACT_BIT_LENGTHS | (GeneratedKey.existsIn(table) ? HAS_GENERATED_KEY : 0);
    out.littleEndian(tableId(table), ID_BYTES).littleEndian(flags, 2);
    out.shortText(table.schema()).u8(0).shortText(table.name()).u8(0).packed(columns.size());
    FieldWriter metadata = new FieldWriter();
    for (ColumnFormat format : formats) {
      out.u8(format.type());
      metadata.littleEndian(format.metadata(), ColumnFormat.metadataBytes(format.type()));
    }
    int nullable = out.counted(metadata.toBytes()).skip(Math.ceilDiv(columns.size(), Byte.SIZE));
    IntStream.range(0, columns.size())
        .filter(i -> columns.get(i).nullable())
        .forEach(i -> out.setBit(nullable, i));
    out.bytes(new OptionalMetadata(table, formats).toBytes());
    return new BinlogEvent(BinlogEvent.TABLE_MAP, out.toBytes());
  }

  /** Changes with the definition, because consumers cache a table's columns under this number. */
  static long tableId(TableDef table) {
    return table.id() + (table.version() << Integer.SIZE);
  }

  public TableMap(LogEvent event) {
    FieldReader in = event.body();
    id = in.unsigned(ID_BYTES);
    in.skip(2); // flags
    name = new ObjectName(name(in), name(in));
    types = in.bytes(in.packed());
    metadata = in.bytes(in.packed());
  }

  private static String name(FieldReader in) {
    String name = in.text(in.u8());
    in.skip(1);
    return name;
  }

  public long id() {
    return id;
  }

  public ObjectName name() {
    return name;
  }

  /** A reader for each column. Fails with 1677 if the local table cannot hold the values. */
  List<ValueReader> readers(TableDef table) {
    List<ColumnDef> columns = table.declaredColumns();
    if (columns.size() != types.length) {
      throw ReplicationError.REPLICA_CONVERSION_FAILED.with(
          name,
          "it has " + types.length + " columns on the source and " + columns.size() + " here");
    }
    FieldReader in = new FieldReader(metadata);
    List<ValueReader> readers = new ArrayList<>(types.length);
    for (int i = 0; i < types.length; i++) {
      int type = types[i] & 0xff;
      int parameters = (int) in.unsigned(ColumnFormat.metadataBytes(type));
      ValueReader reader = ColumnFormat.readerOf(type, parameters, columns.get(i).type());
      if (reader == null) {
        throw ReplicationError.REPLICA_CONVERSION_FAILED.with(
            name,
            "column '%s' is %s here, but has another type or size on the source (binlog type %d)"
                .formatted(columns.get(i).name(), TypeText.full(columns.get(i).type()), type));
      }
      readers.add(reader);
    }
    return readers;
  }

  boolean isJson(int column) {
    return (types[column] & 0xff) == FieldType.JSON;
  }
}
