package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.PartitionNames;
import io.polarj.sql.catalog.text.NameQuoting;
import io.polarj.sql.catalog.text.PartitionText;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.plan.partition.Partitioner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds an empty leaf of a table for each recycled leaf, and adds the partitions that are missing.
 * The bounds prove that the recycled rows belong there, so they are not read. The caller has
 * blocked the table's writers. Single-use.
 */
@NullMarked
final class PartitionRestore {
  private final RestoreSteps steps;
  private final Partitioning recycled;
  private final int leavesPerPartition;
  private TableDef table;

  PartitionRestore(RestoreSteps steps, Partitioning recycled, TableDef table) {
    this.steps = steps;
    this.recycled = recycled;
    this.table = table;
    leavesPerPartition = recycled.leavesPerPartition();
  }

  /**
   * Returns the ids of the recycled leaves by those that they replace. A refusal changes nothing.
   */
  Map<Long, Long> prepare() {
    if (!functions(Partitioning.of(table)).equals(functions(recycled))) {
      throw otherPartitions();
    }
    Map<String, Integer> present = positions(Partitioning.of(table));
    List<Integer> missing =
        recycledLeaves()
            .map(leaf -> leaf / leavesPerPartition)
            .distinct()
            .filter(position -> !present.containsKey(name(position)))
            .boxed()
            .toList();
    TableDef complete = with(missing);
    for (long id : replacements(complete).keySet()) {
      if (id != 0 && steps.rows(id, 0).findAny().isPresent()) {
        throw RestoreSteps.conflict(table, "has rows in a partition of the entry");
      }
    }
    Map<Optional<String>, List<Integer>> bySuccessor =
        missing.stream()
            .collect(
                Collectors.groupingBy(this::successor, LinkedHashMap::new, Collectors.toList()));
    bySuccessor
        .keySet()
        .forEach(successor -> successor.ifPresent(name -> requireRowsStay(name, complete)));
    bySuccessor.forEach(this::add);
    return replacements(table);
  }

  private static List<Object> functions(Partitioning partitioning) {
    return List.of(
        Stream.concat(Stream.of(partitioning.method()), Stream.ofNullable(partitioning.submethod()))
            .map(method -> method.withListing(Partitioning.Listing.NAMED))
            .toList(),
        partitioning.method().kind().hasValues()
            ? partitioning.leavesPerPartition()
            : partitioning.partitions().stream().map(Partition::name).toList());
  }

  private static Map<String, Integer> positions(Partitioning partitioning) {
    Map<String, Integer> positions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    partitioning.partitions().forEach(each -> positions.put(each.name(), positions.size()));
    return positions;
  }

  private IntStream recycledLeaves() {
    return IntStream.range(0, recycled.leaves().size())
        .filter(leaf -> recycled.leaves().get(leaf).tableId() != 0);
  }

  private String name(int position) {
    return recycled.partitions().get(position).name();
  }

  private SqlException otherPartitions() {
    return RestoreSteps.conflict(table, "is partitioned differently");
  }

  /** The table with empty partitions for these recycled ones. */
  private TableDef with(List<Integer> added) {
    Partitioning old = Partitioning.of(table);
    List<Partition> partitions = new ArrayList<>(old.partitions());
    List<Partition> subpartitions = new ArrayList<>(old.subpartitions());
    for (int position : added) {
      int at = insertionPoint(partitions, position);
      List<Partition> own = recycled.subpartitionsOf(position);
      partitions.add(at, recycled.partitions().get(position).withTableId(0));
      subpartitions.addAll(at * own.size(), own.stream().map(leaf -> leaf.withTableId(0)).toList());
    }
    Partitioning changed =
        new Partitioning(old.method(), partitions, old.submethod(), subpartitions);
    try {
      return table.withExtension(
          Partitioning.class, new PartitionDefinition(table, steps.session()).validated(changed));
    } catch (SqlException e) {
      throw RestoreSteps.conflict(table, "cannot take the partitions (" + e.getMessage() + ")");
    }
  }

  private int insertionPoint(List<Partition> partitions, int position) {
    return recycled.method().kind() == Partitioning.Kind.RANGE
        ? (int) partitions.stream().takeWhile(each -> compare(each, position) < 0).count()
        : partitions.size();
  }

  /** Compares the bound of a partition with that of a recycled one. */
  private int compare(Partition partition, int position) {
    return PartitionValues.compare(
        partition.values().getFirst(), recycled.partitions().get(position).values().getFirst());
  }

  /** The partition that has taken over the range of a dropped one. */
  private Optional<String> successor(int position) {
    List<Partition> partitions = Partitioning.of(table).partitions();
    return partitions.stream()
        .skip(insertionPoint(partitions, position))
        .findFirst()
        .map(Partition::name);
  }

  private Map<Long, Long> replacements(TableDef complete) {
    Partitioning target = Partitioning.of(complete);
    Map<String, Integer> positions = positions(target);
    Map<Long, Long> ids = new HashMap<>();
    recycledLeaves()
        .forEach(leaf -> {
          int position = leaf / leavesPerPartition;
          int at = Objects.requireNonNull(positions.get(name(position)));
          if (!covers(target.partitions(), at, position)) {
            throw otherPartitions();
          }
          ids.put(
              target.leaves().get(at * leavesPerPartition + leaf % leavesPerPartition).tableId(),
              recycled.leaves().get(leaf).tableId());
        });
    return ids;
  }

  /** Whether the partition at {@code at} takes every row that the recycled one could have. */
  private boolean covers(List<Partition> partitions, int at, int position) {
    if (recycled.method().kind() != Partitioning.Kind.RANGE) {
      return Set.copyOf(partitions.get(at).values())
          .containsAll(recycled.partitions().get(position).values());
    }
    return compare(partitions.get(at), position) >= 0
        && (at == 0 || (position > 0 && compare(partitions.get(at - 1), position - 1) <= 0));
  }

  /** Since the drop, the successor may have received rows of the dropped range. */
  private void requireRowsStay(String successor, TableDef complete) {
    Partitioning partitioning = Partitioning.of(complete);
    Partitioner partitioner = new Partitioner(complete, BindInputs.of(steps.session()));
    EvalContext context = new EvalContext(null, steps.session());
    int index = indexInRangeOrder();
    for (int leaf : PartitionNames.leaves(complete, List.of(successor)).stream().toArray()) {
      long id = partitioning.leaves().get(leaf).tableId();
      Partition previous = partitioning.partitions().get(leaf / leavesPerPartition - 1);
      if (!steps.engine().ddl().recycleBin().mayHaveRowsBelow(id, previous.values().getFirst())) {
        continue;
      }
      Stream<Object[]> rows = index < 0 ? steps.rows(id, 0) : steps.rows(id, index).limit(1);
      if (rows.anyMatch(row -> partitioner.leafOf(row, context) != leaf)) {
        throw RestoreSteps.conflict(
            table, "has rows of the dropped range in partition '" + successor + "'");
      }
    }
  }

  /** The position of an index whose first row has the lowest partitioning value, or -1. */
  private int indexInRangeOrder() {
    Partitioning.Method method = recycled.method();
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDef column = table.columns().get(i);
      // The keys of long strings are shortened, and so not in order.
      boolean decides =
          Identifiers.quote(column.name()).equals(method.expression())
              || (method.columns().equals(List.of(column.name()))
                  && !TableDefinition.allowsPrefix(column.type()));
      IndexDef index = decides ? table.indexStartingWith(i) : null;
      if (index != null && !index.columns().getFirst().descending()) {
        return table.indexes().indexOf(index);
      }
    }
    return -1;
  }

  private void add(Optional<String> successor, List<Integer> added) {
    TableDef changed = with(added);
    Map<String, Integer> positions = positions(Partitioning.of(changed));
    PartitionText text = new PartitionText(changed, NameQuoting.BACKTICKS);
    String sql =
        "ALTER TABLE %s %s (%s)"
            .formatted(
                Identifiers.quote(table.name()),
                successor
                    .map(name -> "REORGANIZE PARTITION " + Identifiers.quote(name) + " INTO")
                    .orElse("ADD PARTITION"),
                Stream.concat(added.stream().map(this::name), successor.stream())
                    .map(name -> text.partition(Objects.requireNonNull(positions.get(name))))
                    .collect(Collectors.joining(", ")));
    steps.redefine(changed, sql, steps.lenient());
    table = steps.engine().catalog().table(table.schema(), table.name());
  }
}
