package io.polarj.replication.replica;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.NearestQuery;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** A table on a replica. Every row is returned under the lease. The engine refuses writes. */
final class LeasedTable implements Table {
  private final LeasedTransaction opener;
  private final Table inner;

  LeasedTable(LeasedTransaction opener, Table inner) {
    this.opener = opener;
    this.inner = inner;
  }

  private static LeasedTransaction leased(Transaction transaction) {
    return (LeasedTransaction) transaction;
  }

  @Override
  public TableDef def() {
    return inner.def();
  }

  @Override
  public Table asOf(Transaction transaction, Instant time) {
    LeasedTransaction own = leased(transaction);
    return new LeasedTable(opener, own.read(() -> inner.asOf(own.inner(), time)));
  }

  @Override
  public boolean canRead(IndexDef index) {
    return inner.canRead(index);
  }

  @Override
  public Table partitions(int[] leaves, boolean inIndexOrder) {
    return new LeasedTable(opener, inner.partitions(leaves, inIndexOrder));
  }

  @Override
  public Row get(Transaction transaction, IndexDef index, Object[] key, ReadMode mode) {
    LeasedTransaction own = leased(transaction);
    return own.read(() -> inner.get(own.inner(), index, key, mode));
  }

  @Override
  public Row get(Transaction transaction, EncodedKey rowKey, ReadMode mode) {
    LeasedTransaction own = leased(transaction);
    return own.read(() -> inner.get(own.inner(), rowKey, mode));
  }

  @Override
  public RowCursor scan(
      Transaction transaction,
      IndexDef index,
      KeyRange range,
      boolean reverse,
      boolean indexOnly,
      ReadMode mode) {
    LeasedTransaction own = leased(transaction);
    return new LeasedCursor(
        own, own.read(() -> inner.scan(own.inner(), index, range, reverse, indexOnly, mode)));
  }

  @Override
  public RowCursor nearest(
      Transaction transaction, IndexDef index, NearestQuery query, ReadMode mode) {
    LeasedTransaction own = leased(transaction);
    return new LeasedCursor(own, own.read(() -> inner.nearest(own.inner(), index, query, mode)));
  }

  @Override
  public ColumnScan scanColumns(Transaction transaction, List<KeyRange> ranges, int[] columns) {
    LeasedTransaction own = leased(transaction);
    ColumnScan scan = own.read(() -> inner.scanColumns(own.inner(), ranges, columns));
    return () -> {
      ColumnScan.Part part = own.read(scan::next);
      return part == null ? null : new LeasedPart(own, part);
    };
  }

  @Override
  public long columnCacheBytes() {
    return inner.columnCacheBytes();
  }

  private record LeasedPart(LeasedTransaction transaction, ColumnScan.Part inner)
      implements ColumnScan.Part {
    @Override
    public ColumnScan.Rows read(ColumnScan.Pruning pruning, ColumnScan.Memory memory) {
      return transaction.read(() -> inner.read(pruning, memory));
    }

    @Override
    public RowCursor rows() {
      return new LeasedCursor(transaction, transaction.read(inner::rows));
    }
  }

  private record LeasedCursor(LeasedTransaction transaction, RowCursor inner) implements RowCursor {
    @Override
    public Row next() {
      return transaction.read(inner::next);
    }

    @Override
    public void acceptRow() {
      inner.acceptRow();
    }

    @Override
    public Supplier<RowCursor> splitOff() {
      Supplier<RowCursor> part = transaction.read(inner::splitOff);
      return part == null ? null : () -> new LeasedCursor(transaction, part.get());
    }

    @Override
    public void close() {
      inner.close();
    }
  }

  @Override
  public void insert(Transaction transaction, Object[] row) {
    inner.insert(leased(transaction).inner(), row);
  }

  @Override
  public void update(Transaction transaction, Row current, Object[] row) {
    inner.update(leased(transaction).inner(), current, row);
  }

  @Override
  public void delete(Transaction transaction, Row current) {
    inner.delete(leased(transaction).inner(), current);
  }

  @Override
  public long reserveAutoIncrement(int count) {
    return inner.reserveAutoIncrement(count);
  }

  @Override
  public void observeAutoIncrement(long value) {
    inner.observeAutoIncrement(value);
  }

  @Override
  public long peekAutoIncrement() {
    return opener.read(inner::peekAutoIncrement);
  }

  List<Row> sample() {
    return opener.read(() -> opener.instance().engine().statistics().sample(inner));
  }

  @Override
  public long rowCountEstimate() {
    return opener.read(inner::rowCountEstimate);
  }

  @Override
  public long rangeEstimate(IndexDef index, KeyRange range) {
    return opener.read(() -> inner.rangeEstimate(index, range));
  }
}
