package io.polarj.engine.api;

import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The stored statistics of a table: estimates from a sample of its pages. Immutable.
 *
 * @param definitionVersion the {@link TableDef#version} that was sampled
 * @param sampledMillis the primary's wall clock at that time
 * @param indexes by index id
 * @param distinctValues by column ordinal, without NULL; empty if the sample had no readable row
 */
public record TableStatistics(
    long definitionVersion,
    long sampledMillis,
    long rows,
    Map<Long, Index> indexes,
    List<Long> distinctValues) {
  /**
   * The statistics of one index.
   *
   * @param distinctKeys for the first column, the first two columns, and so on; NULL is one value
   */
  public record Index(long bytes, List<Long> distinctKeys) {
    public Index {
      distinctKeys = List.copyOf(distinctKeys);
    }
  }

  public TableStatistics {
    indexes = Map.copyOf(indexes);
    distinctValues = List.copyOf(distinctValues);
  }

  /** The number of distinct values of the index's first {@code columns} columns, if known. */
  public OptionalLong distinctKeys(IndexDef index, int columns) {
    Index known = indexes.get(index.id());
    return known == null || columns > known.distinctKeys.size()
        ? OptionalLong.empty()
        : OptionalLong.of(known.distinctKeys.get(columns - 1));
  }

  /** The number of distinct values of a column. It is unknown after DDL, which moves columns. */
  public OptionalLong distinctValues(TableDef table, int column) {
    return table.version() != definitionVersion || column >= distinctValues.size()
        ? OptionalLong.empty()
        : OptionalLong.of(distinctValues.get(column));
  }
}
