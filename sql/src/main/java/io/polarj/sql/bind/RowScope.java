package io.polarj.sql.bind;

import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.OuterExpression;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.function.OperandForms;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;

/**
 * The row that expressions read at one place of a query: the row of FROM, or the grouped row.
 * Subqueries bound in this scope read it through a correlation variable.
 */
final class RowScope {
  private final BindSession bind;
  private final RowScope outer;
  private final SqlSelect query;
  private final FromResult from;
  private final AggregateScope grouping;
  private ExpressionBinder.Hook hook;
  private CorrelationId correlation;

  /** The scope that declares the correlation variable of this row. */
  private RowScope root = this;

  /**
   * {@code query} is null for the rows of a DML statement, {@code from} without tables, and {@code
   * grouping} for ungrouped rows.
   */
  RowScope(
      BindSession bind, RowScope outer, SqlSelect query, FromResult from, AggregateScope grouping) {
    this.bind = bind;
    this.outer = outer;
    this.query = query;
    this.from = from;
    this.grouping = grouping;
    this.hook = grouping;
  }

  /** The rows of a DML statement. */
  static RowScope over(BindSession bind, RowScope outer, FromResult from) {
    return new RowScope(bind, outer, null, from, null);
  }

  /** Sets the hook for the expressions that subqueries read from this row. */
  void hook(ExpressionBinder.Hook outerExpressions) {
    hook = outerExpressions;
  }

  RelDataType rowType() {
    return grouping == null ? from.rel().getRowType() : grouping.groupedType();
  }

  /** The variables through which subqueries read this row. */
  Set<CorrelationId> correlations() {
    return correlation == null ? Set.of() : Set.of(correlation);
  }

  /** The value of a column of this query, given by its full name. */
  RexNode resolve(ColumnName column) {
    int field = find(column);
    if (field < 0) {
      throw SqlError.NOT_SUPPORTED_YET.with("reference to the column " + column + " from here");
    }
    Source source = sourceOf(column);
    if (source.view() != null) {
      return inside(source.view()).bind(source.view().column(source.ordinal(column.name())));
    }
    if (grouping != null) {
      return grouping.map(field);
    }
    RexNode value = bind.rex.makeInputRef(from.rel(), field);
    OperandForm form = source.table() == null ? formOf(value) : OperandForm.COLUMN;
    return form.text() == OperandForm.Text.PLAIN
        ? value
        : form.mark(bind.rex, value.getType(), value);
  }

  /** The operand with the form that it has once views and derived tables are merged. */
  RexNode asMerged(RexNode operand) {
    OperandForm.Source source = OperandForms.source(operand, field -> formOf(field).source());
    return source == OperandForms.source(operand)
        ? operand
        : new OperandForm(source, OperandForm.text(operand))
            .mark(bind.rex, operand.getType(), operand);
  }

  private OperandForm formOf(RexNode field) {
    if (field instanceof RexInputRef own) {
      return formOf(own.getIndex());
    }
    RexFieldAccess access = (RexFieldAccess) field;
    for (RowScope owner = outer; owner != null; owner = owner.outer) {
      if (access.getReferenceExpr() instanceof RexCorrelVariable row
          && row.id.equals(owner.correlation)) {
        return owner.formOf(access.getField().getIndex());
      }
    }
    return OperandForm.COLUMN;
  }

  private OperandForm formOf(int field) {
    return from == null || grouping != null
        ? OperandForm.COLUMN
        : bind.mergedColumns.of(from.rel(), field);
  }

  /**
   * Binds the expression in its owner's scope, and reads its inputs from the owner's current row.
   */
  RexNode resolve(OuterExpression reference) {
    RowScope owner = ownerOf(reference);
    RexNode value =
        new ExpressionBinder(bind, new QueryBinder(bind), owner, owner.hook)
            .bind(reference.expression());
    return owner == this ? value : owner.root.correlated(value);
  }

  private RowScope ownerOf(OuterExpression reference) {
    RowScope owner = this;
    while (!owner.provides(reference)) {
      owner = owner.outer;
    }
    return owner;
  }

  /** The column of an enclosing query that the expression names, if it is no more than that. */
  Optional<Field> outerColumn(SqlNode expression) {
    if (expression instanceof OuterExpression reference
        && reference.expression() instanceof SqlIdentifier name) {
      RowScope owner = ownerOf(reference);
      int field = owner.find(ColumnName.of(name));
      return field < 0 ? Optional.empty() : Optional.of(owner.from.field(field));
    }
    return Optional.empty();
  }

  /** A lateral table sees several rows of its query: one for each join that has it on the right. */
  private boolean provides(OuterExpression reference) {
    return Objects.equals(query, reference.owner())
        && (outer == null
            || !(reference.expression() instanceof SqlIdentifier column)
            || find(ColumnName.of(column)) >= 0);
  }

  private RexNode correlated(RexNode value) {
    return value.accept(
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef field) {
            if (correlation == null) {
              correlation = bind.cluster.createCorrel();
            }
            RelDataType type =
                grouping == null ? rowType() : grouping.typeThrough(field.getIndex());
            return bind.rex.makeFieldAccess(
                bind.rex.makeCorrel(type, correlation), field.getIndex());
          }
        });
  }

  /** Returns the column's field index in the FROM row, or -1. */
  int find(ColumnName column) {
    return from == null ? -1 : from.find(column);
  }

  /** Whether the name denotes the AUTO_INCREMENT column of a base table of this query. */
  boolean isAutoIncrement(ColumnName column) {
    Source source = sourceOf(column);
    return source.table() != null
        && source.ordinal(column.name()) == source.table().def().autoIncrementColumn();
  }

  Source sourceOf(ColumnName column) {
    return Source.owning(column, from.sources());
  }

  /** Binds the expressions of a merged view over this row. */
  ExpressionBinder inside(MergedView view) {
    RowScope scope =
        new RowScope(bind, null, view.select(), new FromResult(from.rel(), view.sources()), null);
    scope.root = root;
    return new ExpressionBinder(bind, new QueryBinder(bind), scope);
  }

  /** The ungrouped rows of FROM. */
  RelNode source() {
    return from.rel();
  }
}
