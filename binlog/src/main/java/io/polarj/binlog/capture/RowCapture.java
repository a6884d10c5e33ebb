package io.polarj.binlog.capture;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.polarj.binlog.codec.FieldWriter;
import io.polarj.binlog.codec.RowsEvent.Layout;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowEvents;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.session.binlog.ChangeCapture;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds one statement's changes of a table to the binary log, as full row images. Each event follows
 * its own table map and ends a statement, so events of different tables can alternate freely.
 * Cascaded changes are logged too, so the events turn off a replica's foreign keys. Not
 * thread-safe.
 */
@NullMarked
final class RowCapture implements ChangeCapture.Rows {
  private static final LoadingCache<TableDef, Layout> LAYOUTS =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build(Layout::of);

  private final RowEvents transaction;
  private final Layout layout;
  private final FieldWriter images = new FieldWriter();

  /** Null if the table has a primary key. */
  private final @Nullable KeylessUpdates keyless;

  RowCapture(TableDef table, RowEvents transaction) {
    this.transaction = transaction;
    layout = LAYOUTS.get(table);
    keyless = table.hasPrimaryKey() ? null : new KeylessUpdates(table, layout.update());
  }

  @Override
  public void inserted(@Nullable Object[] row) {
    images.clear();
    layout.writeImage(images, column -> row[column]);
    transaction.logRow(layout.tableMap(), layout.write(), images.view());
  }

  @Override
  public void updated(Row before, @Nullable Object[] after) {
    images.clear();
    layout.writeImage(images, before::get);
    int oldBytes = images.length();
    layout.writeImage(images, column -> after[column]);
    ByteBuffer both = images.view();
    transaction.logRow(
        layout.tableMap(),
        keyless == null ? layout.update() : keyless.eventFor(both, oldBytes),
        both);
  }

  @Override
  public void deleted(Row row) {
    images.clear();
    layout.writeImage(images, row::get);
    transaction.logRow(layout.tableMap(), layout.delete(), images.view());
  }
}
