package io.polarj.binlog.encode;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.binlog.ChangeCapture;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Adds one statement's changes of a table to the binary log, as full row images. Each event follows
 * its own table map and ends a statement, so events of different tables can alternate freely.
 * Cascaded changes are logged too, so the events turn off a replica's foreign keys. Not
 * thread-safe.
 */
public final class RowEvents implements ChangeCapture.Rows {
  private static final int END_OF_STATEMENT = 1;
  private static final int NO_FOREIGN_KEY_CHECKS = 2;

  private record Layout(
      List<ColumnFormat> columns,
      BinlogEvent tableMap,
      BinlogEvent write,
      BinlogEvent update,
      BinlogEvent delete) {}

  private static final LoadingCache<TableDef, Layout> LAYOUTS =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build(RowEvents::layout);

  private final Transaction transaction;
  private final Layout layout;
  private final EventBody images = new EventBody();

  /** Null if the table has a primary key. */
  private final KeylessUpdates keyless;

  public RowEvents(TableDef table, Transaction transaction) {
    this.transaction = transaction;
    layout = LAYOUTS.get(table);
    keyless = table.hasPrimaryKey() ? null : new KeylessUpdates(table, layout.update);
  }

  private static Layout layout(TableDef table) {
    List<ColumnFormat> columns =
        table.declaredColumns().stream().map(column -> ColumnFormat.of(column.type())).toList();
    return new Layout(
        columns,
        new TableMapEvent(table, columns).build(),
        header(BinlogEvent.WRITE_ROWS, table, columns.size()),
        header(BinlogEvent.UPDATE_ROWS, table, columns.size()),
        header(BinlogEvent.DELETE_ROWS, table, columns.size()));
  }

  /** An event without rows. Its extra data is empty apart from its length. */
  private static BinlogEvent header(int type, TableDef table, int columns) {
    EventBody out =
        new EventBody().littleEndian(TableMapEvent.tableId(table), TableMapEvent.TABLE_ID_BYTES);
    out.littleEndian(END_OF_STATEMENT | NO_FOREIGN_KEY_CHECKS, 2)
        .littleEndian(2, 2)
        .packed(columns);
    int images = type == BinlogEvent.UPDATE_ROWS ? 2 : 1;
    for (int i = 0; i < images * Math.ceilDiv(columns, Byte.SIZE); i++) {
      out.u8(0xff);
    }
    return new BinlogEvent(type, out.toBytes());
  }

  @Override
  public void inserted(Object[] row) {
    images.clear();
    image(column -> row[column]);
    transaction.logRow(layout.tableMap, layout.write, images.view());
  }

  @Override
  public void updated(Row before, Object[] after) {
    images.clear();
    image(before::get);
    int oldBytes = images.length();
    image(column -> after[column]);
    ByteBuffer both = images.view();
    transaction.logRow(
        layout.tableMap, keyless == null ? layout.update : keyless.eventFor(both, oldBytes), both);
  }

  @Override
  public void deleted(Row row) {
    images.clear();
    image(row::get);
    transaction.logRow(layout.tableMap, layout.delete, images.view());
  }

  private void image(IntFunction<Object> values) {
    List<ColumnFormat> columns = layout.columns;
    int nulls = images.skip(Math.ceilDiv(columns.size(), Byte.SIZE));
    for (int i = 0; i < columns.size(); i++) {
      Object value = values.apply(i);
      if (value == null) {
        images.setBit(nulls, i);
      } else {
        columns.get(i).writer().write(images, value);
      }
    }
  }
}
