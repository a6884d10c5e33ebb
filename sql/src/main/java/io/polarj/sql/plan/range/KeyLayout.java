package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The columns that order the entries of an index: its own, and then those of the primary key that
 * it does not have already. Immutable.
 */
public final class KeyLayout {
  private final IndexDef index;
  private final List<KeyColumn> columns = new ArrayList<>();

  /** The column of each part of a stored key. A primary key column can be stored twice. */
  private final List<KeyColumn> parts = new ArrayList<>();

  public KeyLayout(TableDef table, IndexDef index) {
    this.index = index;
    index.columns().forEach(part -> add(table, part));
    for (IndexColumn part : index.primary() ? List.<IndexColumn>of() : table.primary().columns()) {
      KeyColumn earlier = find(part.column());
      if (earlier == null) {
        add(table, part);
      } else if (earlier.whole() && part.prefixLength() == 0) {
        parts.add(earlier);
      } else {
        break;
      }
    }
  }

  /** The layout that an index on these columns would have. */
  public static KeyLayout of(TableDef table, List<Integer> ordinals) {
    List<IndexColumn> parts = ordinals.stream().map(column -> new IndexColumn(column, 0)).toList();
    return new KeyLayout(table, new IndexDef(0, "", true, false, parts));
  }

  private void add(TableDef table, IndexColumn part) {
    columns.add(new KeyColumn(columns.size(), part, table.columns().get(part.column())));
    parts.add(columns.getLast());
  }

  public IndexDef index() {
    return index;
  }

  public int size() {
    return columns.size();
  }

  public KeyColumn column(int position) {
    return columns.get(position);
  }

  /** The key column for a column of the table, or null. */
  public KeyColumn find(int ordinal) {
    for (KeyColumn column : columns) {
      if (column.ordinal() == ordinal) {
        return column;
      }
    }
    return null;
  }

  /** The entries that begin with these values. */
  KeyRange startingWith(Object[] prefix) {
    return prefix.length == 0 ? KeyRange.ALL : KeyRange.prefix(bound(prefix));
  }

  /** The entries that begin with {@code prefix} and continue between the cuts (null: no limit). */
  KeyRange range(Object[] prefix, Cut low, Cut high) {
    return new KeyRange(
        bound(low == null ? prefix : append(prefix, low.value())),
        low == null || !low.above(),
        bound(high == null ? prefix : append(prefix, high.value())),
        high == null || high.above());
  }

  private Object[] bound(Object[] values) {
    if (values.length == 0) {
      return null;
    }
    Object[] key = new Object[parts.indexOf(columns.get(values.length - 1)) + 1];
    for (int i = 0; i < key.length; i++) {
      key[i] = parts.get(i).bound(values[parts.get(i).position()]);
    }
    return key;
  }

  static Object[] append(Object[] prefix, Object value) {
    Object[] longer = Arrays.copyOf(prefix, prefix.length + 1);
    longer[prefix.length] = value;
    return longer;
  }
}
