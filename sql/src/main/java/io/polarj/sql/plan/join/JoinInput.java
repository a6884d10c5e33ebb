package io.polarj.sql.plan.join;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.operator.join.JoinKind;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Subtree;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * An input of a join and its positions in the joined row.
 *
 * @param on the ON conditions of the optional side of an outer join; null for any other input
 */
public record JoinInput(RelNode rel, int offset, List<RexNode> on) {
  int width() {
    return rel.getRowType().getFieldCount();
  }

  public ImmutableBitSet fields() {
    return ImmutableBitSet.range(offset, offset + width());
  }

  public boolean optional() {
    return on != null;
  }

  /** Whether the input's operators guarantee that, as an aggregation without keys does. */
  public boolean hasAtMostOneRow() {
    RelNode source = rel;
    while (source instanceof Project || source instanceof Filter) {
      source = source.getInput(0);
    }
    return (source instanceof Aggregate aggregate && aggregate.getGroupCount() == 0)
        || (source instanceof Values values && values.getTuples().size() <= 1);
  }

  /** An outer join is an anti-join if one of the conditions on its result rejects every match. */
  JoinKind kind(List<RexNode> where) {
    if (!optional()) {
      return JoinKind.INNER;
    }
    return where.stream().anyMatch(this::rejectsMatches) ? JoinKind.ANTI : JoinKind.LEFT;
  }

  private boolean rejectsMatches(RexNode condition) {
    if (!(requiredNull(condition) instanceof RexInputRef tested
        && fields().get(tested.getIndex()))) {
      return false;
    }
    ImmutableBitSet field = ImmutableBitSet.of(tested.getIndex());
    return isNeverNull(rel, tested.getIndex() - offset)
        || on.stream().anyMatch(part -> JoinGraph.rejectsNulls(part, field));
  }

  /** The {@code x} of {@code x IS NULL} or {@code NOT (x IS NOT NULL)}, and otherwise null. */
  private static RexNode requiredNull(RexNode condition) {
    boolean negated = condition.isA(SqlKind.NOT);
    RexNode test = negated ? ((RexCall) condition).getOperands().getFirst() : condition;
    return test.isA(negated ? SqlKind.IS_NOT_NULL : SqlKind.IS_NULL)
        ? ((RexCall) test).getOperands().getFirst()
        : null;
  }

  private static boolean isNeverNull(RelNode rel, int field) {
    return switch (rel) {
      case Filter filter -> isNeverNull(filter.getInput(), field);
      case Project project ->
          project.getProjects().get(field) instanceof RexInputRef column
              && isNeverNull(project.getInput(), column.getIndex());
      case Join join -> {
        int leftWidth = join.getLeft().getRowType().getFieldCount();
        yield field < leftWidth
            ? !join.getJoinType().generatesNullsOnLeft() && isNeverNull(join.getLeft(), field)
            : !join.getJoinType().generatesNullsOnRight()
                && isNeverNull(join.getRight(), field - leftWidth);
      }
      case TableScan scan -> {
        PolarTable table = scan.getTable().unwrap(PolarTable.class);
        ColumnDef column = table.def().columns().get(field);
        yield !table.virtual() && !column.nullable() && !column.generated();
      }
      default -> false;
    };
  }

  /** The stored table that the input is, or null. */
  TableDef table() {
    return definition(false);
  }

  /** The virtual table that the input is, or null. */
  TableDef virtualTable() {
    return definition(true);
  }

  private TableDef definition(boolean virtual) {
    PolarTable table =
        rel instanceof TableScan scan ? scan.getTable().unwrap(PolarTable.class) : null;
    return table != null && table.virtual() == virtual ? table.def() : null;
  }

  /** The hints of the input's tables. */
  public Stream<TableHints> hints() {
    return Subtree.tables(rel).map(table -> table.modifiers().hints());
  }
}
