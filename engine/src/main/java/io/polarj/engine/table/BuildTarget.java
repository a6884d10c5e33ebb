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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The trees that DDL fills, and the records that each source row has in them. Only a move of rows
 * between partitions has several sources or targets, and all keys here are those of their {@link
 * TableGroup}. The records carry transaction id 0, which every snapshot sees. Thread-safe, except
 * for the conversion of a copy.
 */
public final class BuildTarget {
  private static final byte[] ENTRY = Version.entry(0, 0);

  /** Receives the records of a row. {@code tree} is a position in {@link #trees}. */
  @FunctionalInterface
  public interface Sink {
    void accept(int tree, byte[] key, byte[] value);
  }

  /** A row of a copy, with its hidden key or 0, and the position of its target. */
  public record Values(Object[] columns, long rowId, int target) {}

  private final TableGroup sources;
  private final TableGroup targets;
  private final EngineTable source;
  private final EngineTable target;

  /** By the target's position. */
  private final List<List<IndexTree>> trees;

  private final UnaryOperator<Object[]> conversion;
  private final ToIntFunction<Object[]> placement;
  private final Map<Long, Integer> sourcePositions = new HashMap<>();

  private BuildTarget(
      List<EngineTable> sources,
      List<EngineTable> targets,
      Function<TableData, List<IndexTree>> trees,
      UnaryOperator<Object[]> conversion,
      ToIntFunction<Object[]> placement) {
    this.sources = new TableGroup(sources);
    this.targets = new TableGroup(targets);
    this.source = sources.getFirst();
    this.target = targets.getFirst();
    this.trees = targets.stream().map(EngineTable::data).map(trees).toList();
    this.conversion = conversion;
    this.placement = placement;
    sources.forEach(each -> sourcePositions.put(each.def().id(), sourcePositions.size()));
  }

  /** New indexes of a table, which is read through its new definition. */
  public static BuildTarget indexes(EngineTable table, List<Long> indexIds) {
    return new BuildTarget(
        List.of(table),
        List.of(table),
        data -> indexIds.stream().map(data::index).toList(),
        null,
        _ -> 0);
  }

  /** All trees of an empty table, the clustered one first. */
  public static BuildTarget copy(
      EngineTable from, EngineTable to, UnaryOperator<Object[]> conversion) {
    return move(List.of(from), List.of(to), conversion, _ -> 0);
  }

  /** A copy in which {@code placement} gives each converted row's position in {@code to}. */
  public static BuildTarget move(
      List<EngineTable> from,
      List<EngineTable> to,
      UnaryOperator<Object[]> conversion,
      ToIntFunction<Object[]> placement) {
    return new BuildTarget(
        from,
        to,
        data -> Stream.concat(Stream.of(data.clustered()), data.secondaries().stream()).toList(),
        conversion,
        placement);
  }

  public TableGroup sources() {
    return sources;
  }

  public TableGroup targets() {
    return targets;
  }

  public long sourceRowEstimate() {
    return sources.tables().stream().mapToLong(EngineTable::rowCountEstimate).sum();
  }

  private IndexDef orderOf(EngineTable table) {
    return OrderedConversion.orderOf(conversion, table.def());
  }

  /** Reads a source's rows above one of its clustered keys, or all if that is null. */
  public RowCursor scan(EngineTransaction reader, int position, byte[] aboveOwnKey) {
    EngineTable table = sources.get(position);
    return aboveOwnKey == null
        ? table.scan(reader, orderOf(table), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)
        : table.scanFrom(reader, Arrays.copyOf(aboveOwnKey, aboveOwnKey.length + 1));
  }

  /** The key of a row from such a scan. */
  public byte[] sourceKey(int position, Row row) {
    return sources.key(position, ((ClusteredRow) row).key());
  }

  /** The key of a row of any table, or null if that is not a source. */
  public byte[] sourceKey(long tableId, byte[] ownKey) {
    Integer position = sourcePositions.get(tableId);
    return position == null ? null : sources.key(position, ownKey);
  }

  /** Null if the reader sees no such row. */
  public Row sourceRow(EngineTransaction reader, byte[] key) {
    return sources
        .get(sources.position(key))
        .get(reader, new EncodedKey(sources.ownKey(key)), ReadMode.SNAPSHOT);
  }

  /**
   * Whether the trees can be filled in stages. They must be B+trees, and a copy must keep the
   * source's keys, so that two rows never exchange one. A VECTOR index is trained in each attempt.
   */
  public boolean allowsStages() {
    return trees.stream()
            .flatMap(List::stream)
            .allMatch(tree -> tree.tree() instanceof BTree && tree.def().kind() != IndexKind.VECTOR)
        && (!copies()
            || (repeatable() && keepsKeyOrder() && keyTypes(source).equals(keyTypes(target))));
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

  /** The trees of the target at that position. */
  public List<IndexTree> trees(int position) {
    return trees.get(position);
  }

  /** Whether a row always maps to the same records. A newly generated row id does not. */
  public boolean repeatable() {
    return keepsRowIds() || !target.data().hiddenKey();
  }

  /** Two sources can have the same row id. */
  private boolean keepsRowIds() {
    return source.data().hiddenKey() && sources.size() == 1;
  }

  /** Whether a scan is likely to produce the keys of the first tree in order. */
  public boolean appendsRows() {
    return copies() && sources.size() == 1 && targets.size() == 1 && keepsKeyOrder();
  }

  private boolean keepsKeyOrder() {
    return orderOf(source).primary()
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
      entries(0, 0, row::get, storedRowId(row), sink);
    }
  }

  public boolean copies() {
    return conversion != null;
  }

  /** The first of a copy's three steps. */
  public Values decode(Row row) {
    return new Values(row.toArray(), storedRowId(row), 0);
  }

  private long storedRowId(Row row) {
    return source.data().hiddenKey() ? (Long) row.get(row.columns()) : 0;
  }

  /** The second step, which must see the rows in their order, on the statement's thread. */
  public Values convert(Values row) {
    Object[] values = conversion.apply(row.columns);
    int position = placement.applyAsInt(values);
    TableData table = targets.get(position).data();
    return new Values(values, table.hiddenKey() ? rowIdIn(table, row) : 0, position);
  }

  private long rowIdIn(TableData table, Values row) {
    return keepsRowIds() ? row.rowId : table.nextRowId();
  }

  /** The third step. */
  public void records(Values converted, Sink sink) {
    Object[] values = converted.columns;
    TableData table = targets.get(converted.target).data();
    sink.accept(
        0,
        targets.key(converted.target, table.clustered().codec().encode(values, converted.rowId)),
        table.rows().encode(values, Version.HEADER));
    entries(converted.target, 1, column -> values[column], converted.rowId, sink);
  }

  private void entries(
      int position, int firstTree, IntFunction<Object> row, long rowId, Sink sink) {
    List<IndexTree> own = trees.get(position);
    for (int tree = firstTree; tree < own.size(); tree++) {
      for (byte[] key : own.get(tree).codec().entries(row, rowId)) {
        sink.accept(tree, targets.key(position, key), ENTRY);
      }
    }
  }

  /** Updates the counters of a copy, whose targets have these numbers of rows. */
  public void countRows(long[] rows) {
    for (int position = 0; copies() && position < rows.length; position++) {
      TableData.Counters counters = targets.get(position).data().counters();
      counters.rows.add(rows[position] - counters.rows.get());
      if (keepsRowIds()) {
        counters.nextRowId.accumulateAndGet(source.data().counters().nextRowId.get(), Math::max);
      }
    }
  }

  /** The error for a record that repeats a unique key in the snapshot of the reader. */
  public EngineException duplicate(Transaction reader, int tree, byte[] key, byte[] value) {
    EngineTable table = targets.get(targets.position(key));
    IndexTree index = trees(targets.position(key)).get(tree);
    Row row =
        index.def().primary()
            ? table.data().rows().row(value, Version.HEADER)
            : table.get(
                reader,
                new EncodedKey(index.codec().clusteredKey(targets.ownKey(key))),
                ReadMode.SNAPSHOT);
    return index.codec().duplicate(row.toArray());
  }
}
