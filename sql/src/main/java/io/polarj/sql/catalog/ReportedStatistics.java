package io.polarj.sql.catalog;

import io.polarj.engine.api.Statistics;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;

/**
 * A table's statistics as information_schema and SHOW report them. A table or index that has not
 * been analyzed is reported as empty, as in MySQL.
 */
public final class ReportedStatistics {
  private static final long EMPTY_INDEX_BYTES = 16 << 10;

  private final TableDef table;
  private final TableStatistics stored;

  public ReportedStatistics(Statistics statistics, TableDef table) {
    this(table, statistics.of(table));
  }

  /** {@code stored} are those of the table or of one of its leaves, or null. */
  public ReportedStatistics(TableDef table, TableStatistics stored) {
    this.table = table;
    this.stored = stored;
  }

  public long rows() {
    return stored == null ? 0 : stored.rows();
  }

  public long averageRowBytes() {
    return rows() == 0 ? 0 : dataBytes() / rows();
  }

  public long dataBytes() {
    return bytes(table.primary());
  }

  public long indexBytes() {
    return table.indexes().stream().filter(index -> !index.primary()).mapToLong(this::bytes).sum();
  }

  private long bytes(IndexDef index) {
    TableStatistics.Index known = stored == null ? null : stored.indexes().get(index.id());
    return known == null ? EMPTY_INDEX_BYTES : known.bytes();
  }

  /** The distinct values of the index's columns up to this zero-based position. */
  public long cardinality(IndexDef index, int position) {
    if (stored == null || index.kind() != IndexKind.BTREE) {
      return rows();
    }
    return stored.distinctKeys(index, position + 1).orElse(0);
  }
}
