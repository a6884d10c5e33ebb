package io.polarj.sql.plan.analysis;

import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/** What the NOT NULL unique keys of tables imply for the rows of a query. */
public final class UniqueKeys {
  /** Each sort key is compared with only this many of the first ones. */
  private static final int MAX_DECIDING_KEYS = 32;

  private UniqueKeys() {}

  /** Whether no two rows are equal in these fields. Only a query of one table is recognized. */
  public static boolean areUnique(RelNode rel, ImmutableBitSet fields) {
    return switch (rel) {
      case Filter filter -> areUnique(filter.getInput(), withFixed(filter, fields));
      case Project project -> areUnique(project.getInput(), below(project, fields));
      case TableScan scan -> containKey(scan.getTable().unwrap(PolarTable.class), fields);
      default -> false;
    };
  }

  /** Whether the fields identify the stored rows from which {@code target} is computed. */
  public static boolean determine(RelNode rel, ImmutableBitSet fields, int target) {
    return determine(rel, fields, ImmutableBitSet.of(target));
  }

  private static boolean determine(RelNode rel, ImmutableBitSet fields, ImmutableBitSet targets) {
    if (targets.isEmpty()) {
      return true;
    }
    return switch (rel) {
      case Filter filter -> determine(filter.getInput(), withFixed(filter, fields), targets);
      case Project project -> {
        List<RexNode> items = targets.asList().stream().map(project.getProjects()::get).toList();
        yield items.stream()
                .allMatch(item ->
                    References.of(item, Set.of()).movable() && Volatility.of(item).isFixed())
            && determine(
                project.getInput(), below(project, fields), References.fields(items, Set.of()));
      }
      case Join join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        ImmutableBitSet left = ImmutableBitSet.range(width);
        boolean padded =
            (join.getJoinType().generatesNullsOnLeft() && targets.intersects(left))
                || (join.getJoinType().generatesNullsOnRight() && !left.contains(targets));
        yield !padded
            && determine(join.getLeft(), fields.intersect(left), targets.intersect(left))
            && determine(
                join.getRight(),
                fields.except(left).shift(-width),
                targets.except(left).shift(-width));
      }
      default -> areUnique(rel, fields);
    };
  }

  /** The same order without the keys that can break no tie. */
  public static List<Request.FieldOrder> shorten(RelNode rel, List<Request.FieldOrder> order) {
    List<Request.FieldOrder> needed = new ArrayList<>();
    ImmutableBitSet earlier = ImmutableBitSet.of();
    for (Request.FieldOrder key : order) {
      if (earlier.isEmpty() || !determine(rel, earlier, key.field())) {
        needed.add(key);
      }
      if (earlier.cardinality() < MAX_DECIDING_KEYS) {
        earlier = earlier.set(key.field());
      }
    }
    return needed;
  }

  private static boolean containKey(PolarTable table, ImmutableBitSet columns) {
    TableDef def = table.def();
    Predicate<IndexColumn> given =
        part ->
            columns.get(part.column())
                && part.prefixLength() == 0
                && !def.columns().get(part.column()).nullable();
    // Past rows may predate a unique index. A new primary key ends the history.
    boolean current = table.asOf() == null;
    return !table.virtual()
        && def.indexes().stream()
            .filter(index -> index.primary() ? def.hasPrimaryKey() : current && index.unique())
            .anyMatch(index -> index.columns().stream().allMatch(given));
  }

  private static ImmutableBitSet below(Project project, ImmutableBitSet fields) {
    ImmutableBitSet.Builder columns = ImmutableBitSet.builder();
    for (int field : fields) {
      if (project.getProjects().get(field) instanceof RexInputRef column) {
        columns.set(column.getIndex());
      }
    }
    return columns.build();
  }

  /** Adds the fields that equal an integer constant. Other comparisons can match several values. */
  private static ImmutableBitSet withFixed(Filter filter, ImmutableBitSet fields) {
    ImmutableBitSet.Builder all = fields.rebuild();
    for (RexNode condition : RelOptUtil.conjunctions(filter.getCondition())) {
      if (condition instanceof RexCall call
          && call.isA(SqlKind.EQUALS)
          && call.getOperands().stream().allMatch(UniqueKeys::isInteger)
          && call.getOperands().stream().anyMatch(Volatility::isConstant)) {
        for (RexNode side : call.getOperands()) {
          if (side instanceof RexInputRef column) {
            all.set(column.getIndex());
          }
        }
      }
    }
    return all.build();
  }

  private static boolean isInteger(RexNode node) {
    return MySqlTypes.isInteger(MySqlTypes.columnType(node.getType()));
  }
}
