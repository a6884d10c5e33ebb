package io.polarj.sql.bind.validate;

import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.parse.ast.TableReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlHint;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Copies a parsed tree to a form that the validator understands and may modify. ORDER BY and LIMIT
 * become clauses of SELECT, and VALUES becomes a UNION ALL. The parsed tree is not changed.
 */
final class Rewriter extends SqlShuttle {
  /** Bounds the doubling of work by nested operators that evaluate an operand twice. */
  private static final int MAX_NESTED_REPEATS = 16;

  private final CommonTables commonTables = new CommonTables();
  private int height;
  private int nestedRepeats;
  private long calls;
  private int enclosingSelects;
  private int enclosingViews;
  private final Runnable step;
  private final BiFunction<TableReference, Rewriter, SqlNode> views;

  /** {@code views} replaces a name in FROM by the query of its view, if it has one. */
  Rewriter(BiFunction<TableReference, Rewriter, SqlNode> views, Runnable step) {
    this.views = views;
    this.step = step;
  }

  @Override
  public SqlNode visit(SqlIdentifier id) {
    if (id instanceof TableReference table && !commonTables.reference(id)) {
      enclosingViews++;
      SqlNode source = views.apply(table, this);
      enclosingViews--;
      return source;
    }
    if (id instanceof TableReference common && !common.modifiers().partitions().isEmpty()) {
      throw PartitionError.PARTITION_CLAUSE_ON_NONPARTITIONED.with();
    }
    if (id instanceof TableReference common && common.modifiers().asOf() != null) {
      throw SqlError.WRONG_USAGE.with("AS OF", "a common table expression");
    }
    return id.clone(id.getParserPosition());
  }

  @Override
  public SqlNode visit(SqlNodeList list) {
    List<SqlNode> copies = new ArrayList<>(list.size());
    for (SqlNode item : list) {
      copies.add(item == null ? null : item.accept(this));
    }
    return SqlNodeList.of(list.getParserPosition(), copies);
  }

  @Override
  public SqlNode visit(SqlCall call) {
    int repeats =
        call.getKind() == SqlKind.BETWEEN || "NULLIF".equals(Expressions.function(call)) ? 1 : 0;
    nestedRepeats += repeats;
    if (nestedRepeats > MAX_NESTED_REPEATS) {
      throw SqlError.STATEMENT_TOO_DEEP.with(MAX_NESTED_REPEATS);
    }
    if (++height > StatementLimits.MAX_TREE_HEIGHT) {
      throw SqlError.STATEMENT_TOO_DEEP.with(StatementLimits.MAX_TREE_HEIGHT);
    }
    StatementLimits.checkSize(++calls);
    step.run();
    int selects = call instanceof SqlSelect && enclosingViews == 0 ? 1 : 0;
    enclosingSelects += selects;
    if (enclosingSelects > 1 + StatementLimits.MAX_SELECT_NESTING) {
      throw SqlError.TOO_HIGH_LEVEL_OF_NESTING.with();
    }
    SqlNode copy =
        switch (call.getKind()) {
          case AND, OR, UNION -> chain(call);
          case WITH -> commonTables.rewrite((SqlWith) call, this);
          case EXPLICIT_TABLE -> copy(Expressions.selectAll(call));
          default -> copy(call);
        };
    height--;
    enclosingSelects -= selects;
    nestedRepeats -= repeats;
    return copy;
  }

  /**
   * Rebalances the left-deep tree of an associative operator, so that later passes recurse little.
   */
  private SqlNode chain(SqlCall call) {
    List<SqlNode> operands = new ArrayList<>();
    SqlNode rest = call;
    boolean mixed = false;
    while (rest instanceof SqlCall link && continues(call, link)) {
      mixed |= !link.getOperator().equals(call.getOperator());
      operands.add(link.operand(1).accept(this));
      rest = link.operand(0);
    }
    operands.add(rest.accept(this));
    if (call.getKind() == SqlKind.UNION) {
      operands.forEach(Rewriter::requireQuery);
    }
    Collections.reverse(operands);
    if (!mixed) {
      return balanced(call.getOperator(), operands);
    }
    SqlNode last = operands.removeLast();
    return call.getOperator()
        .createCall(SqlParserPos.ZERO, balanced(SqlStdOperatorTable.UNION_ALL, operands), last);
  }

  /** UNION also removes the duplicates of each UNION ALL to its left. */
  private static boolean continues(SqlCall chain, SqlCall link) {
    return link.getOperator().equals(chain.getOperator())
        || (link.getKind() == SqlKind.UNION
            && chain.getOperator().equals(SqlStdOperatorTable.UNION));
  }

  static SqlNode balanced(SqlOperator operator, List<SqlNode> operands) {
    if (operands.size() == 1) {
      return operands.getFirst();
    }
    int middle = Math.ceilDiv(operands.size(), 2);
    return operator.createCall(
        SqlParserPos.ZERO,
        balanced(operator, operands.subList(0, middle)),
        balanced(operator, operands.subList(middle, operands.size())));
  }

  private static int tableCount(SqlNode from) {
    return from instanceof SqlJoin join
        ? tableCount(join.getLeft()) + tableCount(join.getRight())
        : 1;
  }

  private SqlNode copy(SqlCall call) {
    if (call instanceof SqlHint) {
      return call;
    }
    if (call instanceof SqlOrderBy node) {
      SqlNodeList keys = (SqlNodeList) node.orderList.accept(this);
      return ordered(node.query.accept(this), keys, node.offset, node.fetch);
    }
    CallCopyingArgHandler copy = new CallCopyingArgHandler(call, true);
    call.getOperator().acceptCall(this, call, false, copy);
    SqlNode result = copy.result();
    ViewAlias alias =
        call.getKind() == SqlKind.AS && call.operandCount() == 2
            ? ViewAlias.of(SqlUtil.stripAs(result))
            : null;
    if (alias != null) {
      SqlCall view = (SqlCall) SqlUtil.stripAs(result);
      view.setOperand(1, alias.renamed(call.<SqlIdentifier>operand(1).getSimple()));
      return view;
    }
    if (result instanceof SqlSelect select && select.getFrom() != null) {
      requireName(select.getFrom());
      if (tableCount(select.getFrom()) > StatementLimits.MAX_JOINED_TABLES) {
        throw SqlError.TOO_MANY_TABLES.with(StatementLimits.MAX_JOINED_TABLES);
      }
    } else if (result instanceof SqlJoin join) {
      requireName(join.getLeft());
      requireName(join.getRight());
    } else if (result.isA(SqlKind.SET_QUERY)) {
      ((SqlCall) result).getOperandList().forEach(Rewriter::requireQuery);
    } else if (result.getKind() == SqlKind.EXISTS) {
      requireQuery(((SqlCall) result).operand(0));
    }
    return result.getKind() == SqlKind.VALUES ? values((SqlCall) result) : result;
  }

  /** Calcite's grammar accepts an expression in most places that need a query. */
  static SqlNode requireQuery(SqlNode node) {
    if (!Expressions.isQuery(node)) {
      throw SqlError.PARSE.with("expected a query, but found an expression or a table");
    }
    return node;
  }

  private static void requireName(SqlNode item) {
    if (Expressions.isQuery(item)) {
      throw SqlError.DERIVED_MUST_HAVE_ALIAS.with();
    }
    if (item.getKind() == SqlKind.AS) {
      SqlCall named = (SqlCall) item;
      boolean columns = named.operandCount() > 2;
      if (!Expressions.isQuery(named.operand(0))
          && (columns || !(named.operand(0) instanceof SqlIdentifier))) {
        throw SqlError.NOT_SUPPORTED_YET.with("an alias of a join, or of a table's columns");
      }
    }
  }

  private static SqlNode ordered(SqlNode query, SqlNodeList keys, SqlNode offset, SqlNode fetch) {
    requireQuery(query);
    SqlParserPos pos = query.getParserPosition();
    if (query instanceof SqlWith with) {
      return new SqlWith(pos, with.withList, ordered(with.body, keys, offset, fetch));
    }
    if (!(query instanceof SqlSelect select)) {
      return new OrderedRows(pos, query, keys, offset, fetch);
    }
    SqlNodeList own = select.getOrderList();

    boolean limited = select.getFetch() != null || select.getOffset() != null;
    if (!limited) {
      select.setOrderBy(keys.isEmpty() ? own : keys);
      select.setOffset(offset);
      select.setFetch(fetch);
      return select;
    }
    return new OrderedRows(pos, select, keys, offset, fetch);
  }

  static SqlSelect select(SqlParserPos pos, SqlNodeList items, SqlNode from) {
    return new SqlSelect(pos, null, items, from, null, null, null, null, null, null, null, null);
  }

  private static SqlNode values(SqlCall values) {
    List<SqlNode> rows = new ArrayList<>();
    int columns = -1;
    int count = 0;
    for (SqlNode item : values.getOperandList()) {
      List<SqlNode> row = ((SqlCall) item).getOperandList();
      count++;
      if (columns >= 0 && columns != row.size()) {
        throw SqlError.WRONG_VALUE_COUNT_ON_ROW.with(count);
      }
      columns = row.size();
      SqlParserPos pos = item.getParserPosition();
      List<SqlNode> items = new ArrayList<>();
      for (int i = 0; i < columns; i++) {
        SqlIdentifier name = new SqlIdentifier("column_" + i, pos);
        items.add(SqlStdOperatorTable.AS.createCall(pos, row.get(i), name));
      }
      rows.add(select(pos, new SqlNodeList(items, pos), null));
    }
    return balanced(SqlStdOperatorTable.UNION_ALL, rows);
  }
}
