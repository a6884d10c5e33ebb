package io.polarj.engine.table;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.TableChange.OrderedConversion;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.trx.EngineTransaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * The trees that DDL fills, and the records that each row of the source table has in them. The
 * records carry transaction id 0, which every snapshot sees. Thread-safe, except for the conversion
 * of a copy.
 */
public final class BuildTarget {
  private static final byte[] ENTRY = Version.entry(0, 0);

  /** Receives the records of a row. {@code tree} is a position in {@link #trees}. */
  @FunctionalInterface
  public interface Sink {
    void accept(int tree, byte[] key, byte[] value);
  }

  /** A row of a copy, with its hidden key or 0. */
  public record Values(Object[] columns, long rowId) {}

  private final EngineTable source;
  private final EngineTable target;
  private final List<IndexTree> trees;
  private final UnaryOperator<Object[]> conversion;

  private BuildTarget(
      EngineTable source,
      EngineTable target,
      List<IndexTree> trees,
      UnaryOperator<Object[]> conversion) {
    this.source = source;
    this.target = target;
    this.trees = trees;
    this.conversion = conversion;
  }

  /** New indexes of a table, which is read through its new definition. */
  public static BuildTarget indexes(EngineTable table, List<Long> indexIds) {
    return new BuildTarget(table, table, indexIds.stream().map(table.data()::index).toList(), null);
  }

  /** All trees of an empty table, the clustered one first. */
  public static BuildTarget copy(
      EngineTable from, EngineTable to, UnaryOperator<Object[]> conversion) {
    List<IndexTree> trees = new ArrayList<>(to.data().secondaries());
    trees.addFirst(to.data().clustered());
    return new BuildTarget(from, to, trees, conversion);
  }

  public EngineTable source() {
    return source;
  }

  /** The index through which the source is read. */
  public IndexDef sourceOrder() {
    return OrderedConversion.orderOf(conversion, source.def());
  }

  /** Reads the source's rows above a clustered key, or all if that is null. */
  public RowCursor scan(EngineTransaction reader, byte[] aboveKey) {
    return aboveKey == null
        ? source.scan(reader, sourceOrder(), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)
        : source.scanFrom(reader, Arrays.copyOf(aboveKey, aboveKey.length + 1));
  }

  /** The clustered key of a row from such a scan. */
  public byte[] sourceKey(Row row) {
    return ((ClusteredRow) row).key();
  }

  /**
   * Whether the trees can be filled in stages. They must be B+trees, and a copy must have the
   * source's keys, so that its rows are only appended. A VECTOR index is trained in each attempt.
   */
  public boolean allowsStages() {
    return trees.stream()
            .allMatch(tree -> tree.tree() instanceof BTree && tree.def().kind() != IndexKind.VECTOR)
        && (!copies() || (followsSourceOrder(0) && keyTypes(source).equals(keyTypes(target))));
  }

  private static List<Object> keyTypes(EngineTable table) {
    return table.data().hiddenKey()
        ? List.of()
        : table.def().primary().columns().stream()
            .<Object>map(part -> {
              ColumnDef column = table.def().columns().get(part.column());
              return List.of(
                  column.type(), part.prefixLength(), String.valueOf(column.generation()));
            })
            .toList();
  }

  public List<IndexTree> trees() {
    return trees;
  }

  /** Whether a row always maps to the same records. A newly generated row id does not. */
  public boolean repeatable() {
    return source.data().hiddenKey() || !target.data().hiddenKey();
  }

  /** Whether a scan of the source is likely to produce the keys of this tree in order. */
  public boolean followsSourceOrder(int tree) {
    return trees.get(tree).def().primary()
        && sourceOrder().primary()
        && (target.data().hiddenKey() || keyNames(source.def()).equals(keyNames(target.def())));
  }

  private static List<String> keyNames(TableDef table) {
    List<String> names = new ArrayList<>();
    for (IndexColumn part : table.primary().columns()) {
      names.add(table.columns().get(part.column()).name() + (part.descending() ? " DESC" : ""));
    }
    return names;
  }

  /** Produces the records of a source row, ordered by tree and key. */
  public void records(Row row, Sink sink) {
    if (copies()) {
      records(convert(decode(row)), sink);
    } else {
      entries(0, row::get, storedRowId(row), sink);
    }
  }

  public boolean copies() {
    return conversion != null;
  }

  /** The first of a copy's three steps. */
  public Values decode(Row row) {
    return new Values(row.toArray(), storedRowId(row));
  }

  private long storedRowId(Row row) {
    return source.data().hiddenKey() ? (Long) row.get(row.columns()) : 0;
  }

  /** The second step, which must see the rows in their order, on the statement's thread. */
  public Values convert(Values row) {
    return new Values(conversion.apply(row.columns), newRowId(row.rowId));
  }

  private long newRowId(long storedId) {
    TableData table = target.data();
    if (!table.hiddenKey()) {
      return 0;
    }
    if (!source.data().hiddenKey()) {
      return table.nextRowId();
    }
    table.counters().nextRowId.accumulateAndGet(storedId + 1, Math::max);
    return storedId;
  }

  /** The third step. */
  public void records(Values converted, Sink sink) {
    Object[] values = converted.columns;
    TableData table = target.data();
    sink.accept(
        0,
        table.clustered().codec().encode(values, converted.rowId),
        table.rows().encode(values, Version.HEADER));
    entries(1, column -> values[column], converted.rowId, sink);
  }

  private void entries(int firstTree, IntFunction<Object> row, long rowId, Sink sink) {
    for (int tree = firstTree; tree < trees.size(); tree++) {
      for (byte[] key : trees.get(tree).codec().entries(row, rowId)) {
        sink.accept(tree, key, ENTRY);
      }
    }
  }

  /** Records the number of rows that the trees have. */
  public void countRows(long rows) {
    if (conversion != null) {
      target.data().counters().rows.add(rows - target.data().counters().rows.get());
    }
  }

  /** The error for a record that repeats a unique key in the snapshot of the reader. */
  public EngineException duplicate(Transaction reader, IndexTree tree, byte[] key, byte[] value) {
    Row row =
        tree.def().primary()
            ? target.data().rows().row(value, Version.HEADER)
            : target.get(reader, new EncodedKey(tree.codec().clusteredKey(key)), ReadMode.SNAPSHOT);
    return tree.codec().duplicate(row.toArray());
  }
}
