package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.parse.ast.PartitionClause;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.parse.ast.Statement.IndexSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Refuses {@code ?} in the expressions that a table's definition stores. As in MySQL, one in a
 * column's definition or in a partition's values fails the preparation, and any other fails each
 * execution.
 */
@NullMarked
public final class DefinitionPlaceholders {
  private final List<CheckConstraint> checks = new ArrayList<>();
  private @Nullable SqlException atPreparation;
  private @Nullable SqlException atExecution;

  /** Generated names of CHECKs are numbered after those in {@code existing}. */
  DefinitionPlaceholders(String table, List<AlterAction> clauses, List<Constraint> existing) {
    List<Constraint> constraints = new ArrayList<>();
    for (AlterAction clause : clauses) {
      switch (clause) {
        case AlterAction.PutColumn put -> inColumn(put.column());
        case AlterAction.SetDefault set ->
            refuseExecution(set.defaultSql(), () -> SqlError.DEFAULT_DISALLOWED.with(set.column()));
        case AlterAction.AddIndex add -> inIndex(add.index());
        case AlterAction.AddConstraint add -> constraints.add(add.constraint());
        case AlterAction.Partitions partitions -> inPartitions(partitions.action());
        default -> {} // The other clauses have no expressions.
      }
    }
    for (Constraint constraint : NewConstraints.named(constraints, existing, table)) {
      if (constraint instanceof CheckConstraint check) {
        inCheck(check);
      }
    }
  }

  /** Finds the placeholders of a statement without reading the catalog. */
  public static DefinitionPlaceholders of(Statement.Ddl ddl) {
    return switch (ddl) {
      case Statement.CreateTable create -> of(create.name().name(), clauses(create));
      case Statement.AlterTable alter -> of(alter.table().name(), alter.actions());
      case Statement.CreateIndex create ->
          of(create.table().name(), List.of(new AlterAction.AddIndex(create.index())));
      default -> of("", List.of());
    };
  }

  private static DefinitionPlaceholders of(String table, List<AlterAction> clauses) {
    return new DefinitionPlaceholders(table, clauses, List.of());
  }

  private static List<AlterAction> clauses(Statement.CreateTable create) {
    List<AlterAction> clauses = new ArrayList<>(create.definitions());
    create.indexes().forEach(index -> clauses.add(new AlterAction.AddIndex(index)));
    create.constraints().forEach(each -> clauses.add(new AlterAction.AddConstraint(each)));
    clauses.add(new AlterAction.Partitions(new PartitionAction.Repartition(create.partitioning())));
    return clauses;
  }

  public boolean exist() {
    return atPreparation != null || atExecution != null;
  }

  public void checkPreparation() {
    if (atPreparation != null) {
      throw atPreparation;
    }
  }

  /** Also refuses a CHECK that is not a condition, which MySQL reports before a placeholder. */
  void checkExecution() {
    checkPreparation();
    for (CheckConstraint check : checks) {
      if (!MySqlParser.isPredicate(check.condition())) {
        throw SqlError.CHECK_NOT_BOOLEAN.with(check.name());
      }
    }
    if (atExecution != null) {
      throw atExecution;
    }
  }

  private void inColumn(ColumnDef column) {
    refusePreparation(column.defaultSql(), () -> SqlError.DEFAULT_DISALLOWED.with(column.name()));
    if (column.generated()) {
      refusePreparation(
          column.generation().sql(), () -> SqlError.GENERATED_DISALLOWED.with(column.name()));
    }
  }

  private void inIndex(IndexSpec index) {
    String name = Objects.requireNonNullElse(index.name(), FunctionalIndexes.DEFAULT_NAME);
    for (Statement.IndexPart part : index.parts()) {
      if (part.functional()) {
        refuseExecution(part.column(), () -> SqlError.FUNCTIONAL_DISALLOWED.with(name));
      }
    }
  }

  private void inCheck(CheckConstraint check) {
    refuseExecution(check.condition(), () -> SqlError.CHECK_DISALLOWED.with(check.name()));
    checks.add(check);
  }

  private void inPartitions(PartitionAction action) {
    switch (action) {
      case PartitionAction.Repartition(PartitionClause clause) when clause != null -> {
        inMethod(clause.method());
        inMethod(clause.submethod());
        inValues(clause.definitions());
      }
      case PartitionAction.Add add -> inValues(add.definitions());
      case PartitionAction.Reorganize reorganize -> inValues(reorganize.definitions());
      default -> {} // The other actions have no expressions.
    }
  }

  private void inMethod(@Nullable Method method) {
    if (method != null) {
      refuseExecution(method.expression(), PartitionError.PARTITION_FUNCTION_IS_NOT_ALLOWED::with);
    }
  }

  private void inValues(List<PartitionClause.Definition> partitions) {
    partitions.stream()
        .flatMap(partition -> partition.values().stream())
        .flatMap(List::stream)
        .forEach(
            sql -> refusePreparation(sql, PartitionError.PARTITION_FUNCTION_IS_NOT_ALLOWED::with));
  }

  private void refusePreparation(@Nullable String sql, Supplier<SqlException> error) {
    if (atPreparation == null && hasPlaceholder(sql)) {
      atPreparation = error.get();
    }
  }

  private void refuseExecution(@Nullable String sql, Supplier<SqlException> error) {
    if (atExecution == null && hasPlaceholder(sql)) {
      atExecution = error.get();
    }
  }

  private static boolean hasPlaceholder(@Nullable String sql) {
    return sql != null
        && sql.contains("?")
        && Lexer.tokens(sql, LexerOptions.DEFAULT).stream()
            .anyMatch(token -> token.kind() == TokenKind.PARAMETER);
  }
}
