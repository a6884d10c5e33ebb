package io.polarj.sql.parse.ast;

import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Partitioning.Method;
import java.util.List;
import java.util.Map;

/**
 * PARTITION BY as written. The counts are those of PARTITIONS and SUBPARTITIONS, or 0.
 *
 * @param submethod null without SUBPARTITION BY
 */
public record PartitionClause(
    Method method, int count, Method submethod, int subcount, List<Definition> definitions) {

  public static final String MAXVALUE = "MAXVALUE";

  /**
   * A partition or subpartition as written.
   *
   * @param kind RANGE for VALUES LESS THAN, LIST for VALUES IN, and otherwise null
   * @param values the text of each value's expressions, or {@link #MAXVALUE}
   */
  public record Definition(
      String name,
      Partitioning.Kind kind,
      List<List<String>> values,
      Map<String, String> options,
      List<Definition> subpartitions) {}
}
