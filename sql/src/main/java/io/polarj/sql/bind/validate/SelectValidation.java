package io.polarj.sql.bind.validate;

import io.polarj.sql.bind.validate.FromColumns.Column;
import io.polarj.sql.error.SqlError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Validates the clauses of one SELECT in place. Afterwards every select item has a name, every
 * column has its full name, aliases are replaced by their expressions, and ORDER BY refers to
 * select items by position. Single use.
 */
final class SelectValidation {
  private final MySqlValidator validator;
  private final SqlSelect select;
  private final QueryScope scope;
  private final SelectList items;
  private final NameExpander expander;

  /** Each enclosing level asks several times, which would multiply from level to level. */
  private final Map<ImmutableBitSet, List<Integer>> determinedColumns = new HashMap<>(0);

  /** The tables to the left of the item of FROM that is being validated. */
  private FromColumns preceding = FromColumns.NONE;

  /** The reads of the select item that is being validated, if their checks are deferred. */
  private List<ColumnRead> deferred;

  SelectValidation(MySqlValidator validator, SqlSelect select, SelectValidation enclosing) {
    this.validator = validator;
    this.select = select;
    this.scope = new QueryScope(validator, select, enclosing == null ? null : enclosing.scope);
    this.items = scope.selectList;
    this.expander = new NameExpander(validator, scope, validator.getRawSelectScope(select));
  }

  /** Returns the row type of the result. */
  RelDataType run() {
    if (select.getFrom() != null) {
      from();
    }
    scope.clause = Clause.SELECT;
    expander.defineWindows(select.getWindowList());
    select.getSelectList().forEach(this::item);
    select.setSelectList(items.toNodes());
    scope.clause = Clause.WHERE;
    select.setWhere(expand(select.getWhere()));
    scope.clause = Clause.GROUP;
    if (select.getGroup() != null) {
      group();
    }
    scope.clause = Clause.HAVING;
    select.setHaving(expand(select.getHaving()));
    scope.clause = Clause.ORDER;
    if (select.getOrderList() != null) {
      order();
    }
    if (grouped() && validator.onlyFullGroupBy()) {
      GroupCheck.check(select, scope, dependencies(scope.groups));
    }
    if (validator.isMergeCandidate(select) && !new Updatability(validator).mergeable(select)) {
      IntStream.range(0, items.items().size()).forEach(items::requireReadable);
    }
    RelDataTypeFactory.Builder type = validator.getTypeFactory().builder();
    items.items().forEach(item -> type.add(item.name(), validator.typeOf(item.expression())));
    return type.build();
  }

  boolean grouped() {
    return scope.grouped();
  }

  /** Whether the result has the columns of FROM without naming them. */
  boolean passesAllColumns() {
    return select instanceof OrderedRows;
  }

  private SqlNode expand(SqlNode expression) {
    return expression == null ? null : expression.accept(expander);
  }

  private void from() {
    validator.validateFrom(select.getFrom(), validator.getRawSelectScope(select));
    FromColumns from =
        select instanceof OrderedRows rows
            ? FromColumns.of(
                new FromColumns.Item(
                    "", OrderedRows.ALIAS, validator.rowType(rows.query()), null, null, null))
            : validator.columns(select.getFrom());
    from.requireDistinctAliases();
    scope.from = validator.prefersFirst(select) ? from.preferringFirst() : from;
  }

  /**
   * Validates the right side of a join, whose lateral tables may refer to the {@code left} side.
   */
  void after(FromColumns left, Runnable validation) {
    FromColumns before = preceding;
    preceding = FromColumns.join(before, left, List.of());
    validation.run();
    preceding = before;
  }

  void lateral(Runnable validation) {
    scope.from = preceding;
    validation.run();
    scope.from = FromColumns.NONE;
  }

  /** Validates an ON condition, which sees only the {@code columns} of its join. */
  SqlNode joinCondition(SqlNode condition, SqlValidatorScope place, FromColumns columns) {
    scope.from = columns;
    scope.clause = Clause.ON;
    SqlNode expanded = condition.accept(new NameExpander(validator, scope, place));
    scope.from = FromColumns.NONE;
    scope.clause = Clause.FROM;
    return expanded;
  }

  private void item(SqlNode item) {
    if (item instanceof SqlCall as) {
      add(as.<SqlIdentifier>operand(1).getSimple(), as.operand(0));
      return;
    }
    ColumnName name = ColumnName.of((SqlIdentifier) item);
    if (!Expressions.isStar(item)) {
      add(label(name), item);
    } else if (select.getFrom() == null) {
      throw SqlError.NO_TABLES_USED.with();
    } else {
      for (Column column : name.table() == null ? scope.from.visible() : scope.from.starOf(name)) {
        add(column.name(), true, () -> validator.starColumn(column));
      }
    }
  }

  private String label(ColumnName written) {
    for (FromColumns.Item item : scope.from.items()) {
      if (item.table() != null
          && item.table().def().options().containsKey(PolarTable.DECLARED_LABELS)) {
        List<Column> found = scope.from.candidates(written);
        if (found.size() == 1 && found.getFirst().item().equals(item)) {
          return found.getFirst().name();
        }
      }
    }
    return written.name();
  }

  private void add(String name, SqlNode expression) {
    add(
        name,
        expression instanceof SqlIdentifier || isInertInView(expression),
        () -> expand(expression));
  }

  /**
   * Whether an unused expression cannot reveal its operands. The expressions of a derived table
   * never qualify, because the caller wrote them.
   */
  private boolean isInertInView(SqlNode expression) {
    return validator.views().current() != null
        && !Expressions.hasSubQuery(expression)
        && !StoredFunctions.occurIn(expression);
  }

  /** As in MySQL, an item of a merged view or derived table needs privileges only if it is used. */
  private void add(String name, boolean deferrable, Supplier<SqlNode> validation) {
    List<ColumnRead> reads = new ArrayList<>(0);
    deferred = deferrable && validator.isMergeCandidate(select) ? reads : null;
    SqlNode expression = validation.get();
    deferred = null;
    items.add(new SelectList.Item(name, expression, reads));
  }

  void reads(ColumnRead read) {
    if (deferred == null) {
      read.require();
    } else {
      deferred.add(read);
    }
  }

  /** Makes the deferred checks of a select item, which the enclosing query uses. */
  void requireReadable(int ordinal) {
    items.requireReadable(ordinal);
  }

  private void group() {
    SqlNodeList written = select.getGroup();
    SqlParserPos pos = written.getParserPosition();
    boolean rollup = written.get(0).getKind() == SqlKind.ROLLUP;
    List<SqlNode> keys = rollup ? ((SqlCall) written.get(0)).getOperandList() : written;
    keys.forEach(key -> scope.groups.add(groupKey(key)));
    select.setGroupBy(
        rollup
            ? SqlNodeList.of(SqlStdOperatorTable.ROLLUP.createCall(pos, scope.groups))
            : new SqlNodeList(scope.groups, pos));
  }

  /** A bare name means the column of FROM if there is exactly one, and otherwise a select item. */
  private SqlNode groupKey(SqlNode key) {
    boolean column =
        key instanceof SqlIdentifier id && scope.from.candidates(ColumnName.of(id)).size() == 1;
    int index = column ? -1 : selectedItem(key);
    if (index < 0) {
      return expand(key);
    }
    if (scope.containsAggregate(items.expression(index))
        || Expressions.hasWindow(items.expression(index))) {
      throw SqlError.WRONG_GROUP_FIELD.with(items.items().get(index).name());
    }
    return items.expression(index);
  }

  /** The select item that a key refers to by name or position, or -1. */
  private int selectedItem(SqlNode key) {
    return key instanceof SqlIdentifier id && id.isSimple()
        ? items.find(id.getSimple(), scope.clause)
        : items.position(key, scope.clause);
  }

  private void order() {
    boolean wasGrouped = grouped();
    SqlParserPos pos = select.getOrderList().getParserPosition();
    SqlNodeList keys = new SqlNodeList(pos);
    for (SqlNode item : select.getOrderList()) {
      boolean descending = item.getKind() == SqlKind.DESCENDING;
      SqlNode key = orderKey(descending ? ((SqlCall) item).operand(0) : item);
      keys.add(descending ? SqlStdOperatorTable.DESC.createCall(pos, key) : key);
      if (grouped() && !wasGrouped) {
        throw (select instanceof OrderedRows
                ? SqlError.AGGREGATE_ORDER_FOR_UNION
                : SqlError.AGGREGATE_ORDER_NON_AGG_QUERY)
            .with(keys.size());
      }
    }
    boolean singleRow = grouped() && scope.groups.isEmpty();
    select.setOrderBy(singleRow ? null : keys);
  }

  private SqlNode orderKey(SqlNode key) {
    boolean byName = select instanceof OrderedRows && key instanceof SqlIdentifier;
    int index = byName || validator.isFeed(select) ? -1 : selectedItem(key);
    return index < 0
        ? expand(key)
        : SqlLiteral.createExactNumeric(String.valueOf(index + 1), key.getParserPosition());
  }

  private Dependencies dependencies(List<SqlNode> known) {
    return new Dependencies(scope, select.getWhere(), known);
  }

  /** For a derived table: the result columns that are functionally dependent on the given ones. */
  List<Integer> determinedColumns(ImmutableBitSet known) {
    return determinedColumns.computeIfAbsent(known, this::findDeterminedColumns);
  }

  private List<Integer> findDeterminedColumns(ImmutableBitSet known) {
    Dependencies dependencies =
        dependencies(known.asList().stream().map(items::expression).toList());
    boolean singleGroup = grouped() && scope.groups.stream().allMatch(dependencies::determined);
    return IntStream.range(0, items.items().size())
        .filter(i ->
            singleGroup
                || (!scope.containsAggregate(items.expression(i))
                    && dependencies.determined(items.expression(i))))
        .boxed()
        .toList();
  }
}
