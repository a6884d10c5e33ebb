package io.polarj.engine.schema;

import java.util.List;
import java.util.Map;

/**
 * A partition or subpartition of a {@link Partitioning}. Immutable.
 *
 * @param values the bound for RANGE, the values for LIST, and otherwise empty
 * @param options COMMENT, MAX_ROWS and so on, as they were specified
 * @param extensions of a leaf: those in which its hidden table differs from the partitioned table,
 *     such as its storage structure
 * @param tableId of a leaf: its hidden table, or 0 until the engine has created it
 */
public record Partition(
    String name,
    List<Partitioning.Value> values,
    Map<String, String> options,
    List<TableExtension> extensions,
    long tableId) {

  public Partition {
    values = List.copyOf(values);
    options = Map.copyOf(options);
    extensions = List.copyOf(extensions);
  }

  public Partition withValues(List<Partitioning.Value> value) {
    return new Partition(name, value, options, extensions, tableId);
  }

  public Partition withExtensions(List<TableExtension> value) {
    return new Partition(name, values, options, value, tableId);
  }

  public Partition withTableId(long value) {
    return new Partition(name, values, options, extensions, value);
  }
}
