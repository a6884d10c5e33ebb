package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.PartitionChange;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.plan.partition.PartitionFunction;
import io.polarj.sql.plan.partition.PartitionKeys;
import io.polarj.sql.plan.partition.Partitioner;
import io.polarj.sql.session.Session;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The partitioning that an ordinary ALTER TABLE gives a table.
 *
 * @param definition the new definition with that partitioning
 * @param movesRows whether every row must be placed again
 */
record PartitionAlteration(TableDef definition, boolean movesRows) {

  /** It precedes the checks of the new columns, which would name a less helpful cause. */
  static void requireColumnsKept(
      TableDef old, List<Statement.AlterAction> actions, Session session) {
    Partitioning partitioning = Partitioning.of(old);
    if (partitioning == null || clause(actions) != null) {
      return;
    }
    Set<String> named = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    Stream.concat(Stream.of(partitioning.method()), Stream.ofNullable(partitioning.submethod()))
        .filter(method -> method.expression() != null || !method.columns().isEmpty())
        .flatMap(
            method -> new PartitionKeys(old, method, BindInputs.of(session)).columns().stream())
        .forEach(column -> named.add(old.columns().get(column).name()));
    for (Statement.AlterAction action : actions) {
      String lost =
          switch (action) {
            case Statement.AlterAction.DropColumn drop -> drop.name();
            case Statement.AlterAction.RenameColumn rename
                when !rename.from().equalsIgnoreCase(rename.to()) ->
                rename.from();
            case Statement.AlterAction.PutColumn put
                when !put.column().name().equalsIgnoreCase(put.replaced()) ->
                put.replaced();
            default -> null;
          };
      if (lost != null && named.contains(lost)) {
        throw PartitionError.DEPENDENT_BY_PARTITION_FUNC.with(lost);
      }
    }
  }

  private static PartitionAction.Repartition clause(List<Statement.AlterAction> actions) {
    return (PartitionAction.Repartition) PartitionAction.of(actions);
  }

  /** {@code table} is the new definition with its constraints. */
  static PartitionAlteration of(
      TableDef table, ColumnMapping columns, List<Statement.AlterAction> actions, Session session) {
    Partitioning old = Partitioning.of(columns.before());
    PartitionAction.Repartition action = clause(actions);
    PartitionDefinition definition = new PartitionDefinition(table, session);
    if (action != null) {
      if (action.clause() == null && old == null) {
        throw PartitionError.PARTITION_MGMT_ON_NONPARTITIONED.with();
      }
      return new PartitionAlteration(definition.with(action.clause()), true);
    }
    if (old == null) {
      return new PartitionAlteration(table, false);
    }
    Partitioning kept =
        StorageOptions.ofKeptLeaves(table, definition.validated(definition.adapted(old)), actions);
    boolean moves =
        !keepsPlacement(columns, table.withExtension(Partitioning.class, kept), session);
    Partitioning changed =
        moves ? kept.withLeaves(leaf -> kept.leaves().get(leaf).withTableId(0)) : kept;
    return new PartitionAlteration(table.withExtension(Partitioning.class, changed), moves);
  }

  private static boolean keepsPlacement(ColumnMapping columns, TableDef table, Session session) {
    TableDef old = columns.before();
    List<Integer> read = inputs(new Partitioner(table, BindInputs.of(session)));
    return read.stream()
            .map(columns.sources()::get)
            .toList()
            .equals(inputs(Partitioner.of(old, BindInputs.of(session))))
        && read.stream().allMatch(columns::keepsHashedValues);
  }

  private static List<Integer> inputs(Partitioner partitioner) {
    return partitioner.functions().stream()
        .flatMap(function -> function.columns().stream())
        .toList();
  }

  PartitionChange change(Session session) {
    return movesRows ? moving(definition, session) : PartitionChange.NONE;
  }

  /** Places the moved rows in a table with that definition. */
  static PartitionChange moving(TableDef table, Session session) {
    if (Partitioning.of(table) == null) {
      return PartitionChange.moving(_ -> 0);
    }
    Partitioner partitioner = new Partitioner(table, BindInputs.of(session));
    List<Long> tableIds = Partitioning.tableIds(table);
    EvalContext context = new EvalContext(null, session);
    return PartitionChange.moving(row -> {
      int leaf = partitioner.leafOf(row, context);
      if (leaf == PartitionFunction.NONE) {
        throw PartitionError.NO_PARTITION_FOR_GIVEN_VALUE.with(partitioner.describe(row, context));
      }
      if (tableIds.get(leaf) != 0) {
        throw PartitionError.ROW_DOES_NOT_MATCH_PARTITION.with(); // Exchanged WITHOUT VALIDATION.
      }
      return leaf;
    });
  }
}
