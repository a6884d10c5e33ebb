package io.polarj.binlog.follow.event;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.TypeText;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.expr.EvalContext;
import java.util.ArrayList;
import java.util.List;

/** The table that the following row events change. Immutable. */
public final class TableMap {
  static final int ID_BYTES = 6;

  private final long id;
  private final ObjectName name;
  private final byte[] types;
  private final byte[] metadata;

  public TableMap(Event event) {
    EventReader in = event.body();
    id = in.unsigned(ID_BYTES);
    in.skip(2); // flags
    name = new ObjectName(name(in), name(in));
    types = in.bytes(in.packed());
    metadata = in.bytes(in.packed());
  }

  private static String name(EventReader in) {
    String name = in.text(in.packed());
    in.skip(1);
    return name;
  }

  public long id() {
    return id;
  }

  public ObjectName name() {
    return name;
  }

  /** A decoder for each column. Fails with 1677 if the local table cannot hold the values. */
  List<ColumnDecoder> decoders(TableDef table, EvalContext context) {
    List<ColumnDef> columns = table.declaredColumns();
    if (columns.size() != types.length) {
      throw ReplicationError.REPLICA_CONVERSION_FAILED.with(
          name,
          "it has " + types.length + " columns on the source and " + columns.size() + " here");
    }
    EventReader in = new EventReader(metadata);
    List<ColumnDecoder> decoders = new ArrayList<>(types.length);
    for (int i = 0; i < types.length; i++) {
      ColumnDecoder decoder = ColumnDecoders.of(types[i] & 0xff, in, columns.get(i), context);
      if (decoder == null) {
        throw ReplicationError.REPLICA_CONVERSION_FAILED.with(
            name,
            "column '%s' is %s here, but has another type or size on the source (binlog type %d)"
                .formatted(
                    columns.get(i).name(), TypeText.full(columns.get(i).type()), types[i] & 0xff));
      }
      decoders.add(decoder);
    }
    return decoders;
  }

  boolean isJson(int column) {
    return (types[column] & 0xff) == ColumnDecoders.JSON;
  }
}
