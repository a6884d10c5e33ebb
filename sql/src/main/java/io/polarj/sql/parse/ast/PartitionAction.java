package io.polarj.sql.parse.ast;

import io.polarj.sql.parse.ast.PartitionClause.Definition;
import java.util.List;
import java.util.Map;

/** A clause of ALTER TABLE that concerns partitions. An empty list of names means ALL. */
public sealed interface PartitionAction {
  /** The one such clause among those of a statement, or null. */
  static PartitionAction of(List<Statement.AlterAction> actions) {
    return !actions.isEmpty() && actions.getLast() instanceof Statement.AlterAction.Partitions last
        ? last.action()
        : null;
  }

  /** PARTITION BY or, with null, REMOVE PARTITIONING. It can follow other clauses. */
  record Repartition(PartitionClause clause) implements PartitionAction {}

  /** ADD PARTITION with either definitions or a count. */
  record Add(List<Definition> definitions, int count) implements PartitionAction {}

  record Drop(List<String> names) implements PartitionAction {}

  record Truncate(List<String> names) implements PartitionAction {}

  /** {@code storage} has the options that convert the leaves. */
  record RebuildLeaves(List<String> names, Map<String, String> storage)
      implements PartitionAction {}

  record Coalesce(int count) implements PartitionAction {}

  record Reorganize(List<String> names, List<Definition> definitions) implements PartitionAction {}

  record Exchange(String name, TableName other, boolean validates) implements PartitionAction {}
}
