package io.polarj.engine.schema;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a table's rows are divided. Each <i>leaf</i>, which is a subpartition or else a partition, is
 * stored as a hidden table and is known by its position in {@link #leaves}. The SQL layer evaluates
 * the methods. Immutable.
 *
 * @param submethod null without subpartitions
 * @param subpartitions those of all partitions, in order; each partition has the same number
 */
public record Partitioning(
    Method method, List<Partition> partitions, Method submethod, List<Partition> subpartitions)
    implements TableExtension {

  public enum Kind {
    RANGE,
    LIST,
    HASH,
    KEY;

    /** Whether each partition declares its values. */
    public boolean hasValues() {
      return this == RANGE || this == LIST;
    }
  }

  /** How the definition declares the partitions: not at all, by their number, or one by one. */
  public enum Listing {
    OMITTED,
    COUNTED,
    NAMED
  }

  /**
   * A partitioning function.
   *
   * @param expression null for KEY and the COLUMNS forms
   * @param columns empty with an expression, and for a KEY that follows the primary key
   * @param legacyHash whether KEY has ALGORITHM = 1
   */
  public record Method(
      Kind kind,
      boolean linear,
      String expression,
      List<String> columns,
      boolean legacyHash,
      Listing listing) {
    public Method {
      columns = List.copyOf(columns);
    }

    public Method withListing(Listing value) {
      return new Method(kind, linear, expression, columns, legacyHash, value);
    }

    public Method withFunction(String newExpression, List<String> newColumns) {
      return new Method(kind, linear, newExpression, newColumns, legacyHash, listing);
    }
  }

  /**
   * The bound of a RANGE partition, or one value of a LIST partition.
   *
   * @param literals the SQL text for each column
   * @param key the index key in lower-case hexadecimal; null for a bound above all keys
   */
  public record Value(List<String> literals, String key) {
    public Value {
      literals = List.copyOf(literals);
    }
  }

  public Partitioning {
    partitions = List.copyOf(partitions);
    subpartitions = List.copyOf(subpartitions);
  }

  /** The partitioning of a table, or null. */
  public static Partitioning of(TableDef table) {
    return table.extension(Partitioning.class);
  }

  @Override
  public String feature() {
    return "a partitioned table";
  }

  public List<Partition> leaves() {
    return submethod == null ? partitions : subpartitions;
  }

  public int leavesPerPartition() {
    return leaves().size() / partitions.size();
  }

  /** The subpartitions of the partition at a position; empty if it is itself a leaf. */
  public List<Partition> subpartitionsOf(int partition) {
    int count = subpartitions.size() / partitions.size();
    return subpartitions.subList(partition * count, (partition + 1) * count);
  }

  public PartitionName nameOf(int leaf) {
    return new PartitionName(
        partitions.get(leaf / leavesPerPartition()).name(),
        submethod == null ? null : subpartitions.get(leaf).name());
  }

  /** Replaces each leaf with the function's result for its position. */
  public Partitioning withLeaves(IntFunction<Partition> leaf) {
    List<Partition> changed = IntStream.range(0, leaves().size()).mapToObj(leaf).toList();
    return submethod == null
        ? new Partitioning(method, changed, null, subpartitions)
        : new Partitioning(method, partitions, submethod, changed);
  }

  /** The ids of the hidden tables of a table's leaves; none if it is not partitioned. */
  public static List<Long> tableIds(TableDef table) {
    Partitioning partitioning = of(table);
    return partitioning == null
        ? List.of()
        : partitioning.leaves().stream().map(Partition::tableId).toList();
  }

  /**
   * The definition of a leaf's hidden table, with the ids of {@code table}. The leaf's options and
   * extensions override the table's. Constraints and triggers stay with the table.
   */
  public TableDef leafDefinition(TableDef table, int leaf) {
    Partition partition = leaves().get(leaf);
    Map<String, String> options = new HashMap<>(table.options());
    options.keySet().removeAll(List.of("TRIGGER", "HISTOGRAM", "AUTO_INCREMENT"));
    options.putAll(partition.options());
    Map<Class<?>, TableExtension> extensions = new HashMap<>();
    Stream.of(table.extensions(), partition.extensions(), List.of(nameOf(leaf)))
        .<TableExtension>flatMap(List::stream)
        .forEach(extension -> extensions.put(extension.getClass(), extension));
    extensions.remove(Partitioning.class);
    return table
        .withConstraints(List.of())
        .withOptions(options)
        .withExtensions(List.copyOf(extensions.values()));
  }

  /** A table's id, followed by those of the leaves that have one. */
  public static List<Long> withLeafIds(TableDef table) {
    return Stream.concat(Stream.of(table.id()), tableIds(table).stream().filter(id -> id != 0))
        .toList();
  }
}
