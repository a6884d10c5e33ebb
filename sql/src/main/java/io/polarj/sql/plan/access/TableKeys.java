package io.polarj.sql.plan.access;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.plan.range.KeyLayout;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.util.ImmutableBitSet;

/** What the planner derives from a table's indexes, once for each definition. Immutable. */
final class TableKeys {
  /** Keyed by identity, so an entry lives as long as its definition. */
  private static final LoadingCache<TableDef, TableKeys> OF_TABLE =
      Caffeine.newBuilder().weakKeys().build(TableKeys::new);

  private final List<KeyLayout> layouts;
  private final ImmutableBitSet indexedGenerated;
  private final IdentityHashMap<IndexDef, ImmutableBitSet> covered = new IdentityHashMap<>();

  private TableKeys(TableDef table) {
    layouts =
        table.indexes().stream()
            .filter(index -> index.options().visible() && index.kind() == IndexKind.BTREE)
            .map(index -> new KeyLayout(table, index))
            .toList();
    indexedGenerated =
        columns(
            table.indexes().stream()
                .flatMap(index -> index.columns().stream())
                .filter(part -> table.columns().get(part.column()).generated()));
    for (IndexDef index : table.indexes()) {
      Stream<IndexColumn> parts =
          Stream.concat(index.columns().stream(), table.primary().columns().stream());
      KeyCodec codec = new KeyCodec(table, index);
      covered.put(
          index,
          columns(parts.filter(part -> holdsValue(table, part) && codec.decodable(part.column()))));
    }
  }

  static TableKeys of(TableDef table) {
    return OF_TABLE.get(table);
  }

  private static ImmutableBitSet columns(Stream<IndexColumn> parts) {
    return ImmutableBitSet.of(parts.map(IndexColumn::column).toList());
  }

  /** A key holds only the sort key of a text, from which the text cannot be restored. */
  private static boolean holdsValue(TableDef table, IndexColumn part) {
    return part.prefixLength() == 0
        && switch (table.columns().get(part.column()).type().kind()) {
          case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, DECIMAL, BIT, YEAR -> true;
          case DATE, TIME, DATETIME, TIMESTAMP, BINARY, VARBINARY -> true;
          default -> false;
        };
  }

  /** The layouts of the visible B-tree indexes, with the primary key first. */
  List<KeyLayout> layouts() {
    return layouts;
  }

  /** The generated columns that are in an index. */
  ImmutableBitSet indexedGenerated() {
    return indexedGenerated;
  }

  /** Whether the entries of the index hold the values of these columns. */
  boolean covers(IndexDef index, ImmutableBitSet columns) {
    return covered.get(index).contains(columns);
  }
}
