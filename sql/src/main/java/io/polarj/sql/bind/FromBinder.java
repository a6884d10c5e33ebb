package io.polarj.sql.bind;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.rel.JsonTableRel;
import io.polarj.sql.bind.rel.LateralJoin;
import io.polarj.sql.bind.rel.Materialized;
import io.polarj.sql.bind.rel.RecursiveUnion;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.OrderedRows;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.bind.validate.RecursiveQuery;
import io.polarj.sql.bind.validate.RepeatedView;
import io.polarj.sql.bind.validate.ReusedWithItem;
import io.polarj.sql.bind.validate.TableNames;
import io.polarj.sql.bind.validate.Updatability;
import io.polarj.sql.bind.validate.ViewAlias;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.LateralAlias;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;

/** Binds FROM. */
final class FromBinder {
  private final BindSession bind;
  private final QueryBinder queries;
  private RowScope outer;
  private boolean rowIds;
  private boolean mergesViews;
  private boolean nullExtended;
  private final SqlSelect select;

  /** Whether the query returns its rows in the order of its only table. */
  private final boolean inheritsOrder;

  /** For the tables of a DML statement. */
  FromBinder(BindSession bind, QueryBinder queries, RowScope outer) {
    this(bind, queries, outer, null, false);
    mergesViews = true;
  }

  FromBinder(
      BindSession bind,
      QueryBinder queries,
      RowScope outer,
      SqlSelect select,
      boolean inheritsOrder) {
    this.select = select;
    this.inheritsOrder = inheritsOrder;
    this.bind = bind;
    this.queries = queries;
    this.outer = outer;
  }

  /** Adds the row id to each table without a primary key, so that its rows can be changed. */
  FromBinder withRowIds() {
    rowIds = true;
    return this;
  }

  FromResult bind(SqlNode item) {
    if (item instanceof SqlJoin join) {
      return join(join);
    }
    List<SqlNode> operands = ((SqlCall) item).getOperandList();
    String alias = ((SqlIdentifier) operands.get(1)).getSimple();
    if (operands.get(1) instanceof ViewAlias view) {
      return view((SqlCall) item, view);
    }
    if (operands.get(1) instanceof LateralAlias lateral && lateral.jsonTable() != null) {
      return computed(
          new JsonTableRel(
              queries.bindTrimmed(operands.get(0), outer).rel(),
              lateral.jsonTable(),
              bind.validator.declaredType((SqlCall) item)),
          alias);
    }
    if (!(operands.get(0) instanceof SqlIdentifier name)) {
      return derived(operands.get(0), alias, operands.subList(2, operands.size()));
    }
    PolarTable table = bind.validator.table(name);
    if (table != null) {
      PolarTable scanned = bind.reference(rowIds ? table.withRowId(bind.types) : table, name);
      FromResult scan = scan(scanned, alias);
      return FromResult.of(
          scan.rel(),
          new Source(
              table.def().schema(),
              alias,
              0,
              scan.sources().getFirst().fields(),
              table.referencedBy(name).at(scanned.asOf()),
              null));
    }
    SqlWithItem common = bind.validator.commonTable(name);
    return common instanceof ReusedWithItem reused
        ? reusedTable(reused, (SqlCall) item, alias)
        : commonTable(common, (SqlCall) item, alias);
  }

  private FromResult reusedTable(ReusedWithItem common, SqlCall item, String alias) {
    FromResult computed = bind.reusedTables.computed(common);
    if (computed == null) {
      return bind.reusedTables.commonTable(
          common,
          () -> commonTable(common, item, alias),
          () ->
              new FromBinder(bind, queries, outer, select, true).commonTable(common, item, alias));
    }
    return renamed(computed, alias);
  }

  private FromResult renamed(FromResult computed, String alias) {
    List<Field> fields =
        computed.sources().getFirst().fields().stream()
            .map(field -> (nullExtended ? field.optional() : field).in(alias))
            .toList();
    return FromResult.of(computed.rel(), new Source("", alias, 0, fields));
  }

  private FromResult commonTable(SqlWithItem common, SqlCall item, String alias) {
    if (common instanceof RecursiveQuery.Seed) {
      return computed(bind.workingTables.get(common), alias);
    }
    if (common.query instanceof RecursiveQuery query) {
      return recursion(query, bind.validator.declaredType(item), alias);
    }
    return derived(common.query, alias, common.columnList == null ? List.of() : common.columnList);
  }

  /**
   * In a query, a view is a derived table that the planner merges. DML needs the rows of its
   * tables.
   */
  private FromResult view(SqlCall item, ViewAlias alias) {
    ViewDefinition view = alias.view();
    FromResult computed = bind.reusedTables.computed(alias.use());
    FromResult derived =
        computed != null
            ? renamed(computed, alias.getSimple())
            : bind.reusedTables.view(
                alias,
                bind.validator.views().references(view),
                () -> viewRows(item, alias),
                () -> new FromBinder(bind, queries, outer, select, true).viewRows(item, alias));
    boolean stored = view.algorithm() == ViewDefinition.Algorithm.TEMPTABLE;
    List<Field> fields =
        derived.sources().getFirst().fields().stream()
            .map(field ->
                new Field(
                    field.name(),
                    field.type(),
                    new ResultColumn(
                        view.schema(),
                        alias.getSimple(),
                        view.name(),
                        field.name(),
                        field.name(),
                        field.origin().type(),
                        stored ? field.origin().buffered() : field.origin().reported(),
                        stored
                            ? ColumnFlags.materialized(field.origin().flags())
                            : field.origin().flags())))
            .toList();
    if (mergesViews
        && new Updatability(bind.validator).updatable(item.operand(0), view.algorithm())) {
      FromResult tables = filteredTables(item.operand(0));
      MergedView merged = new MergedView(alias, item.operand(0), tables.sources());
      // Above an outer join, a computed column would not be NULL for unmatched rows.
      if (!nullExtended || merged.hasOnlyBaseColumns()) {
        return FromResult.of(
            tables.rel(), new Source(view.schema(), alias.getSimple(), 0, fields, null, merged));
      }
    }
    return FromResult.of(derived.rel(), new Source(view.schema(), alias.getSimple(), 0, fields));
  }

  private FromResult viewRows(SqlCall item, ViewAlias alias) {
    FromResult rows =
        derived(
            RepeatedView.original(item.operand(0)),
            alias.getSimple(),
            item.getOperandList().subList(2, item.operandCount()));
    if (alias.view().algorithm() != ViewDefinition.Algorithm.TEMPTABLE) {
      return rows;
    }
    RelNode stored = Materialized.ifItCallsFunctions(rows.rel());
    bind.mergedColumns.materialized(stored);
    return new FromResult(stored, rows.sources());
  }

  private FromResult filteredTables(SqlSelect view) {
    FromBinder binder = new FromBinder(bind, queries, null, view, false);
    binder.mergesViews = true;
    binder.rowIds = rowIds;
    FromResult tables = binder.bind(view.getFrom());
    if (view.getWhere() == null) {
      return tables;
    }
    RowScope scope = new RowScope(bind, null, view, tables, null);
    return new FromResult(
        SelectBinder.filter(
            tables.rel(), new ExpressionBinder(bind, queries, scope).where(view.getWhere()), scope),
        tables.sources());
  }

  private FromResult side(SqlNode item, boolean optional) {
    boolean before = nullExtended;
    nullExtended |= optional;
    FromResult result = bind(item);
    nullExtended = before;
    return result;
  }

  private FromResult recursion(RecursiveQuery query, RelDataType rowType, String alias) {
    QueryResult seed = queries.rounded(queries.bindTrimmed(query.seed().query, outer));
    RecursiveUnion.WorkingTable working = new RecursiveUnion.WorkingTable(bind.cluster, rowType);
    bind.workingTables.put(query.seed(), working);
    RelNode step = queries.bindTrimmed(query.body, outer).rel();
    RelNode rows =
        queries.sort(
            new RecursiveUnion(seed.rel(), step, working, query.distinct()),
            List.of(),
            query.limit(),
            query.offset());
    List<Field> fields = new ArrayList<>();
    for (RelDataTypeField field : rows.getRowType().getFieldList()) {
      ReportedType first = seed.fields().get(field.getIndex()).origin().asOperand();
      ReportedType reported =
          bind.reported.common(List.of(first, first), MySqlTypes.columnType(field.getType()));
      fields.add(Field.computed(field.getName(), field.getType(), reported.asStored(), 0));
    }
    return FromResult.of(Materialized.ifItCallsFunctions(rows), new Source("", alias, 0, fields));
  }

  private static FromResult computed(RelNode rel, String alias) {
    return FromResult.of(
        rel,
        new Source(
            "",
            alias,
            0,
            rel.getRowType().getFieldList().stream()
                .map(field -> Field.computed(field.getName(), field.getType()))
                .toList()));
  }

  FromResult scan(PolarTable table, String alias) {
    TableDef def = table.def();
    int[] flags = ColumnFlags.of(def);
    List<Field> fields = new ArrayList<>(def.columns().size());
    for (int i = 0; i < def.columns().size(); i++) {
      ColumnDef column = def.columns().get(i);
      ResultColumn origin =
          new ResultColumn(
              def.schema(),
              alias,
              def.name(),
              column.name(),
              column.name(),
              column.type(),
              flags[i]);
      fields.add(new Field(column.name(), MySqlTypes.of(column.type(), column.nullable()), origin));
    }
    RelNode rel = LogicalTableScan.create(bind.cluster, table.as(alias), List.of());
    return FromResult.of(rel, new Source(def.schema(), alias, 0, fields, table, null));
  }

  private FromResult derived(SqlNode query, String alias, List<SqlNode> columns) {
    QueryResult result = queries.bindTrimmed(query, outer, inheritsOrder || materialized(query));
    SqlNode body = query instanceof SqlWith with ? with.body : query;
    boolean stored =
        materialized(body)
            || (body instanceof SqlSelect inner
                && (inner.getFrom() == null || inner.getFetch() != null));
    if (stored) {
      result = queries.rounded(result);
      result = new QueryResult(Materialized.ifItCallsFunctions(result.rel()), result.fields());
      bind.mergedColumns.materialized(result.rel());
    } else {
      bind.mergedColumns.merged(result.rel());
    }
    List<String> names = TableNames.simple(columns);
    List<Field> fields = new ArrayList<>();
    for (int i = 0; i < result.fields().size(); i++) {
      Field field = nullExtended ? result.fields().get(i).optional() : result.fields().get(i);
      String name = names.isEmpty() ? field.name() : names.get(i);
      ResultColumn origin = field.origin();
      fields.add(
          new Field(
              name,
              field.type(),
              new ResultColumn(
                  "",
                  alias,
                  origin.originalTable(),
                  name,
                  origin.originalName(),
                  origin.type(),
                  stored ? origin.buffered() : origin.reported().indirect(),
                  stored ? ColumnFlags.materialized(origin.flags()) : origin.flags())));
    }
    return FromResult.of(result.rel(), new Source("", alias, 0, fields));
  }

  /**
   * Whether MySQL materializes the derived table, and so honors its ORDER BY in any outer query.
   */
  private boolean materialized(SqlNode query) {
    return !(query instanceof SqlSelect inner)
        || inner instanceof OrderedRows
        || inner.isDistinct()
        || Expressions.hasWindow(inner.getSelectList())
        || inner.getHaving() != null
        || bind.validator.grouped(inner)
        || Expressions.assignsVariable(inner.getSelectList());
  }

  private FromResult join(SqlJoin item) {
    FromResult left = side(item.getLeft(), item.getJoinType() == JoinType.RIGHT);
    RowScope enclosing = outer;
    RowScope leftRow = new RowScope(bind, enclosing, select, left, null);
    outer = leftRow;
    FromResult right = side(item.getRight(), item.getJoinType() == JoinType.LEFT);
    outer = enclosing;
    FromResult joined = join(item, left, right);
    return leftRow.correlations().isEmpty()
        ? joined
        : new FromResult(
            new LateralJoin((Join) joined.rel(), leftRow.correlations().iterator().next().getId()),
            joined.sources());
  }

  private FromResult join(SqlJoin item, FromResult left, FromResult right) {
    JoinRelType type =
        switch (item.getJoinType()) {
          case LEFT -> JoinRelType.LEFT;
          case RIGHT -> JoinRelType.RIGHT;
          default -> JoinRelType.INNER;
        };
    RexNode always = bind.rex.makeLiteral(true);
    RelNode cross = LogicalJoin.create(left.rel(), right.rel(), List.of(), always, Set.of(), type);
    FromResult row = left.with(cross, right);
    if (item.getCondition() == null) {
      return row;
    }
    RowScope scope = new RowScope(bind, outer, select, row, null);
    RexNode condition = new ExpressionBinder(bind, queries, scope).condition(item.getCondition());
    return new FromResult(
        LogicalJoin.create(
            left.rel(), right.rel(), List.of(), condition, scope.correlations(), type),
        row.sources());
  }
}
