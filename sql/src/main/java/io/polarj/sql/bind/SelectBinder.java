package io.polarj.sql.bind;

import com.google.common.collect.ImmutableSet;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.rel.UnroundedValues;
import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.OrderedRows;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.util.ImmutableBitSet;

/** Binds one validated SELECT. Single-use. */
final class SelectBinder {
  private final BindSession bind;
  private final QueryBinder queries;
  private final RowScope outer;
  private final SqlSelect select;
  private FromResult from;
  private AggregateScope grouping;
  private RowScope output;
  private final List<RexNode> projected = new ArrayList<>();
  private final Numbering<RexNode> projectedFields = new Numbering<>(projected);
  private final List<Field> fields = new ArrayList<>();
  private int firstUnselectedKey;

  SelectBinder(BindSession bind, QueryBinder queries, RowScope outer, SqlSelect select) {
    this.select = select;
    this.bind = bind;
    this.queries = queries;
    this.outer = outer;
  }

  QueryResult bind(boolean top) {
    Ordering ordering = Ordering.of(select);
    boolean sorted = top || ordering.limited();
    from = from(sorted && ordering.keys().isEmpty());
    RelNode rel = from == null ? LogicalValues.createOneRow(bind.cluster) : from.rel();
    if (select.getWhere() != null) {
      RowScope scope = inputScope();
      rel = filter(rel, new ExpressionBinder(bind, queries, scope).where(select.getWhere()), scope);
    }
    List<Ordering.Key> orderBy = sorted ? ordering.keys() : List.of();
    output = inputScope();
    if (bind.validator.grouped(select)) {
      group();
    }
    WindowScope windows =
        new WindowScope(bind, grouping, new ExpressionBinder(bind, queries, output, grouping));
    ExpressionBinder binder = new ExpressionBinder(bind, queries, output, windows);
    if (select instanceof OrderedRows) {
      // By position, because the names need not be distinct.
      projected.addAll(bind.rex.identityProjects(rel.getRowType()));
      fields.addAll(from.sources().getFirst().fields());
    } else {
      select.getSelectList().forEach(item -> bindItem((SqlCall) item, binder));
    }
    if (top && from != null && !(select instanceof OrderedRows)) {
      TemporaryTableUse.report(select, from, grouping != null, projected, fields);
    }
    RexNode having = select.getHaving() == null ? null : having(binder, rel);
    List<RelFieldCollation> order = new ArrayList<>();
    for (int i = 0; i < orderBy.size(); i++) {
      Ordering.Key item = orderBy.get(i);
      int field = orderField(item, binder);
      if (field >= fields.size()
          && firstUnselectedKey == 0
          && !computedFromSelectList(projected.get(field))) {
        firstUnselectedKey = i + 1;
      }
      if (field >= 0) {
        order.add(QueryBinder.collation(field, item.descending()));
      }
    }
    EarlyCalls early = new EarlyCalls(bind.rex, select, from, projected, order);
    if (grouping != null) {
      rel = early.afterGrouping(grouping.rel(rel), grouping.keys(), output.correlations());
    }
    rel = having == null ? rel : filter(rel, having, output);
    if (windows.followsInputOrder() && canSortBeforeWindows(orderBy, order)) {
      rel = sortInput(rel, order, null, null);
      order.clear();
    }
    rel = windows.rel(rel, output.correlations(), projected);
    if (assignsAfterSorting(orderBy)) {
      return new QueryResult(sortThenProject(rel, order, ordering), fields);
    }
    rel = early.beforeSorting(project(rel));
    if (select.isDistinct()
        && (grouping != null || firstUnselectedKey > 0 || !early.distinctIsRedundant())) {
      // A UNION of one input returns each row as it finds it, so LIMIT ends the calls.
      boolean streams = ordering.limited() && order.isEmpty() && StoredCalls.inAny(projected);
      rel = streams ? LogicalUnion.create(List.of(rel), false) : distinct(rel);
    }
    return new QueryResult(queries.sort(rel, order, ordering.limit(), ordering.offset()), fields);
  }

  /** The items of DISTINCT are keys too; see {@link AggregateScope#having}. */
  private RexNode having(ExpressionBinder binder, RelNode source) {
    if (grouping != null) {
      return grouping.having(() -> binder.condition(select.getHaving()), source);
    }
    RexNode condition = binder.condition(select.getHaving());
    return select.isDistinct()
        ? withRoundedItems(condition, UnroundedValues.fields(source))
        : condition;
  }

  private RexNode withRoundedItems(RexNode node, ImmutableBitSet unrounded) {
    if (UnroundedValues.include(node, unrounded) && projectedFields.indexOf(node) >= 0) {
      return bind.rex.makeAbstractCast(node.getType(), node, false);
    }
    return node instanceof RexCall call
        ? call.clone(
            call.getType(),
            call.getOperands().stream().map(each -> withRoundedItems(each, unrounded)).toList())
        : node;
  }

  private RowScope inputScope() {
    return new RowScope(bind, outer, select, from, null);
  }

  /** {@code orderMatters}: the order of the result is visible, and no ORDER BY decides it. */
  private FromResult from(boolean orderMatters) {
    if (select instanceof OrderedRows rows) {
      QueryResult result = queries.bindTrimmed(rows.query(), outer);
      return FromResult.of(result.rel(), new Source("", OrderedRows.ALIAS, 0, result.fields()));
    }
    if (select.getFrom() == null) {
      return null;
    }
    boolean inheritsOrder =
        orderMatters
            && !(select.getFrom() instanceof SqlJoin)
            && !select.isDistinct()
            && select.getHaving() == null
            && !bind.validator.grouped(select);
    return new FromBinder(bind, queries, outer, select, inheritsOrder).bind(select.getFrom());
  }

  /** {@code SELECT @n := @n + 1 ... ORDER BY} numbers the rows in their sorted order. */
  private boolean assignsAfterSorting(List<Ordering.Key> keys) {
    return !keys.isEmpty()
        && grouping == null
        && !select.isDistinct()
        && Expressions.assignsVariable(select.getSelectList())
        && keys.stream().map(this::expression).noneMatch(Expressions::assignsVariable);
  }

  private SqlNode expression(Ordering.Key key) {
    return key.ordinal() < 0 ? key.expression() : select.getSelectList().get(key.ordinal());
  }

  /** As in MySQL, {@code ROW_NUMBER() OVER ()} then numbers the rows in their sorted order. */
  private boolean canSortBeforeWindows(List<Ordering.Key> keys, List<RelFieldCollation> order) {
    return !order.isEmpty()
        && grouping == null
        && !select.isDistinct()
        && keys.stream().map(this::expression).noneMatch(Expressions::hasWindow)
        && order.stream()
            .allMatch(key -> Volatility.of(projected.get(key.getFieldIndex())).isFixed());
  }

  /** Sorts the rows that the select list reads, with the sort keys appended. */
  private RelNode sortInput(
      RelNode rel, List<RelFieldCollation> order, SqlNode limit, SqlNode offset) {
    List<RexNode> rowAndKeys = new ArrayList<>(bind.rex.identityProjects(rel.getRowType()));
    List<RelFieldCollation> keys = new ArrayList<>();
    for (RelFieldCollation key : order) {
      keys.add(key.withFieldIndex(rowAndKeys.size()));
      rowAndKeys.add(projected.get(key.getFieldIndex()));
    }
    RelNode keyed =
        LogicalProject.create(
            rel, List.of(), rowAndKeys, (List<String>) null, output.correlations());
    return queries.sort(keyed, keys, limit, offset);
  }

  private RelNode sortThenProject(RelNode rel, List<RelFieldCollation> order, Ordering ordering) {
    // SQL_CALC_FOUND_ROWS needs the limit at the root of the tree.
    return select.getHints().stream().anyMatch(MySqlOperators::isCalcFoundRows)
        ? queries.sort(
            project(sortInput(rel, order, null, null)),
            List.of(),
            ordering.limit(),
            ordering.offset())
        : project(sortInput(rel, order, ordering.limit(), ordering.offset()));
  }

  private boolean computedFromSelectList(RexNode key) {
    int field = projectedFields.indexOf(key);
    if (field >= 0 && field < fields.size()) {
      return true;
    }
    return key instanceof RexCall call
        ? call.getOperands().stream().allMatch(this::computedFromSelectList)
        : !(key instanceof RexInputRef);
  }

  static RelNode filter(RelNode rel, RexNode condition, RowScope scope) {
    // Calcite does not accept nested ANDs.
    RexNode flat = RexUtil.flatten(rel.getCluster().getRexBuilder(), condition);
    return LogicalFilter.create(rel, flat, ImmutableSet.copyOf(scope.correlations()));
  }

  private void group() {
    RowScope input = inputScope();
    ExpressionBinder binder = new ExpressionBinder(bind, queries, input);
    List<RexNode> groups = new ArrayList<>();
    Set<RexNode> seen = new HashSet<>();
    List<SqlNode> written = select.getGroup() == null ? List.of() : select.getGroup().getList();
    boolean rollup = written.size() == 1 && written.get(0).getKind() == SqlKind.ROLLUP;
    for (SqlNode expression : rollup ? ((SqlCall) written.get(0)).getOperandList() : written) {
      RexNode group = OperandForm.unmarked(binder.bind(expression));
      if (rollup || seen.add(group)) {
        groups.add(group);
      }
    }
    grouping = new AggregateScope(bind, input, binder, groups, rollup);
    output = new RowScope(bind, outer, select, from, grouping);
  }

  private void bindItem(SqlCall item, ExpressionBinder binder) {
    SqlNode expression = item.operand(0);
    String name = ((SqlIdentifier) item.operand(1)).getSimple();
    RexNode node = binder.bind(expression);
    int field = expression instanceof SqlIdentifier id ? output.find(ColumnName.of(id)) : -1;
    projected.add(node);
    Optional<Field> outerColumn = output.outerColumn(expression);
    if (outerColumn.isPresent()) {
      fields.add(new Field(name, node.getType(), outerColumn.get().optional().origin()));
    } else if (field < 0) {
      int flags = ColumnFlags.of(expression, node);
      ColumnType type = MySqlTypes.columnType(node.getType());
      ReportedType reported =
          (flags & ResultColumn.EXPRESSION) == 0
              ? ReportedType.ofColumn(type).indirect()
              : bind.reported.of(expression, this::reportedColumn);
      fields.add(Field.computed(name, node.getType(), reported, flags));
    } else {
      fields.add(new Field(name, node.getType(), origin(field)));
    }
  }

  private Optional<ReportedType> reportedColumn(SqlIdentifier name) {
    int field = output.find(ColumnName.of(name));
    return field < 0 ? Optional.empty() : Optional.of(from.field(field).origin().asOperand());
  }

  /** Aggregation gives a column NULLs only in a row that stands for no group or for several. */
  private ResultColumn origin(int field) {
    ResultColumn origin = from.field(field).origin();
    if (grouping == null) {
      return origin;
    }
    SqlNodeList keys = select.getGroup();
    Field optional = from.field(field).optional();
    if (keys == null || keys.isEmpty()) {
      return optional.origin();
    }
    if (keys.getFirst().getKind() == SqlKind.ROLLUP) {
      // A key of a ROLLUP is an expression, and so has no display width.
      return origin.reported().isNumber()
          ? optional.reportedAs(origin.asOperand()).origin()
          : optional.origin();
    }
    return from.rel().getRowType().getFieldList().get(field).getType().isNullable()
        ? origin
        : origin.withFlags(origin.flags() | ResultColumn.NEVER_NULL);
  }

  /** Returns the projected field to sort by, adding it if necessary, or -1 for a constant. */
  private int orderField(Ordering.Key key, ExpressionBinder binder) {
    RexNode node =
        key.ordinal() >= 0 ? projected.get(key.ordinal()) : binder.bind(key.expression());
    ColumnType type = MySqlTypes.columnType(node.getType());
    // An ENUM or SET from a scalar function or a subquery sorts as text.
    if (!type.members().isEmpty()
        && !(select instanceof OrderedRows)
        && SqlUtil.stripAs(expression(key)) instanceof SqlCall call
        && !Expressions.isAggregate(call)
        && !Expressions.hasWindow(call)) {
      return projectedFields.intern(bind.rex.coerce(node, MySqlTypes.plain(type)));
    }
    if (key.ordinal() >= 0) {
      return key.ordinal();
    }
    return node instanceof RexLiteral ? -1 : projectedFields.intern(node);
  }

  private RelNode project(RelNode rel) {
    if (identity(rel)) {
      return rel;
    }
    List<String> names = new ArrayList<>(QueryBinder.names(fields));
    for (int i = names.size(); i < projected.size(); i++) {
      names.add("$o" + i);
    }
    return LogicalProject.create(rel, List.of(), projected, names, output.correlations());
  }

  private boolean identity(RelNode rel) {
    if (rel.getRowType().getFieldCount() != projected.size()) {
      return false;
    }
    for (int i = 0; i < projected.size(); i++) {
      if (!(projected.get(i) instanceof RexInputRef reference) || reference.getIndex() != i) {
        return false;
      }
    }
    return true;
  }

  private RelNode distinct(RelNode rel) {
    if (firstUnselectedKey > 0 && bind.session.sqlMode(SqlMode.ONLY_FULL_GROUP_BY)) {
      throw SqlError.FIELD_IN_ORDER_NOT_SELECT.with(firstUnselectedKey);
    }
    // A sort key outside the select list may take any value from its group of duplicates.
    List<AggregateCall> keys = new ArrayList<>();
    for (int i = fields.size(); i < projected.size(); i++) {
      keys.add(AggregateScope.anyValue(i, projected.get(i).getType()));
    }
    return LogicalAggregate.create(
        rel, List.of(), ImmutableBitSet.range(fields.size()), null, keys);
  }
}
