package io.polarj.sql.bind;

import io.polarj.sql.bind.rel.LateralJoin;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.function.OperandForms;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;

/**
 * The forms of the columns of views and derived tables. If MySQL merges such a table, a column is
 * converted as its expression would be. If MySQL materializes it, it has plain columns. The binder
 * marks the references accordingly, so their meaning does not depend on what the planner merges.
 */
@NullMarked
final class MergedColumns {
  private final IdentityHashMap<RelNode, List<OperandForm>> tables = new IdentityHashMap<>(0);

  /** Whether any column is computed. */
  private boolean any;

  void merged(RelNode table) {
    List<OperandForm> forms =
        IntStream.range(0, table.getRowType().getFieldCount())
            .mapToObj(field -> form(table, field))
            .toList();
    tables.put(table, forms);
    any = any || !forms.stream().allMatch(OperandForm.COLUMN::equals);
  }

  void materialized(RelNode table) {
    tables.put(table, Collections.nCopies(table.getRowType().getFieldCount(), OperandForm.COLUMN));
  }

  /** Notes that another operator now returns the rows of a table. */
  void replaced(RelNode table, RelNode replacement) {
    List<OperandForm> forms = tables.get(table);
    if (forms != null) {
      tables.put(replacement, forms);
    }
  }

  /** The form of a field of a bound FROM clause. */
  OperandForm of(RelNode from, int field) {
    return any && field < from.getRowType().getFieldCount()
        ? form(from, field)
        : OperandForm.COLUMN;
  }

  private OperandForm form(RelNode rel, int field) {
    List<OperandForm> known = tables.get(rel);
    if (known != null) {
      return known.get(field);
    }
    return switch (rel) {
      // A correlated subquery in the select list keeps MySQL from merging.
      case Project list when list.getVariablesSet().isEmpty() -> item(list, field);
      case Filter _, Sort _ -> form(rel.getInput(0), field);
      case Join join ->
          joined(
              join,
              field,
              join.getJoinType().generatesNullsOnLeft(),
              join.getJoinType().generatesNullsOnRight());
      case LateralJoin join -> joined(join, field, false, join.outer());
      default -> OperandForm.COLUMN;
    };
  }

  private OperandForm item(Project list, int field) {
    RexNode item = list.getProjects().get(field);
    OperandForm.Source source =
        OperandForms.source(
            item,
            leaf ->
                leaf instanceof RexInputRef column
                    ? form(list.getInput(), column.getIndex()).source()
                    : OperandForm.Source.COLUMN);
    return new OperandForm(source, OperandForm.text(item));
  }

  /** On the optional side of an outer join, a constant is NULL in some rows. */
  private OperandForm joined(RelNode join, int field, boolean leftOptional, boolean rightOptional) {
    int width = join.getInput(0).getRowType().getFieldCount();
    OperandForm form =
        field < width ? form(join.getInput(0), field) : form(join.getInput(1), field - width);
    return form.source().isConstant() && (field < width ? leftOptional : rightOptional)
        ? new OperandForm(OperandForm.Source.EXPRESSION, form.text())
        : form;
  }
}
