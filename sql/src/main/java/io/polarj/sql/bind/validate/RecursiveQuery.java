package io.polarj.sql.bind.validate;

import io.polarj.sql.error.SqlError;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The query of a recursive common table expression. It has the form {@code WITH name AS (seed)
 * step}, so that validation sees no cycle and the step reads columns of the seed's types.
 */
public final class RecursiveQuery extends SqlWith {
  /** The non-recursive query blocks. A reference to them reads the previous iteration's rows. */
  public static final class Seed extends SqlWithItem {
    private Seed(SqlWithItem item, SqlNode query) {
      super(
          SqlParserPos.ZERO,
          item.name,
          item.columnList,
          query,
          SqlLiteral.createBoolean(false, SqlParserPos.ZERO));
    }

    /** Whether later rows may be longer than the seed's in that column, unlike in MySQL. */
    boolean leavesLengthOpen(int column) {
      return blocks(query)
          .anyMatch(block ->
              block instanceof SqlSelect select
                  && column < select.getSelectList().size()
                  && callsOpenEnded(select.getSelectList().get(column)));
    }

    private static boolean callsOpenEnded(SqlNode expression) {
      String function = Expressions.function(expression);
      return (function != null && OPEN_ENDED.contains(function))
          || Expressions.children(expression).stream().anyMatch(Seed::callsOpenEnded);
    }
  }

  /** Their results were LONGTEXT up to release 0.4, so its queries have no CAST around them. */
  private static final Set<String> OPEN_ENDED =
      Set.of(
          "LPAD", "RPAD", "REPEAT", "SPACE", "REPLACE", "EXPORT_SET", "TO_BASE64", "FROM_BASE64");

  private final boolean distinct;
  private final SqlNode offset;
  private final SqlNode limit;

  private RecursiveQuery(SqlNodeList items, SqlNode step, boolean distinct, OrderedRows limits) {
    super(SqlParserPos.ZERO, items, step);
    this.distinct = distinct;
    this.offset = limits == null ? null : limits.getOffset();
    this.limit = limits == null ? null : limits.getFetch();
  }

  public Seed seed() {
    return (Seed) withList.getLast();
  }

  /** The items of a WITH clause at the start of the recursive query. */
  public List<SqlNode> localTables() {
    return withList.subList(0, withList.size() - 1);
  }

  /** Whether rows that were produced before are discarded. */
  public boolean distinct() {
    return distinct;
  }

  public SqlNode offset() {
    return offset;
  }

  public SqlNode limit() {
    return limit;
  }

  /** Splits the rewritten query of an item that refers to itself {@code references} times. */
  static RecursiveQuery of(SqlWithItem item, SqlNode query, int references) {
    String name = item.name.getSimple();
    SqlNodeList items = new SqlNodeList(SqlParserPos.ZERO);
    SqlNode body = query;
    if (query instanceof SqlWith with) {
      items.addAll(with.withList);
      body = with.body;
    }
    OrderedRows limits = body instanceof OrderedRows rows ? rows : null;
    SqlNode union = limits == null ? body : limits.query();
    if (union.getKind() != SqlKind.UNION) {
      throw SqlError.CTE_REQUIRES_UNION.with(name);
    }
    if (limits != null && !limits.getOrderList().isEmpty()) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "ORDER BY over UNION in recursive Common Table Expression");
    }
    List<SqlNode> blocks = blocks(union).toList();
    List<SqlNode> steps = blocks.stream().filter(block -> reads(block, name)).toList();
    if (steps.size() != references) {
      throw SqlError.CTE_REQUIRES_SINGLE_REFERENCE.with(name);
    }
    if (steps.size() == blocks.size()
        || blocks.indexOf(steps.getFirst()) != blocks.size() - steps.size()) {
      throw SqlError.CTE_REQUIRES_NONRECURSIVE_FIRST.with(name);
    }
    steps.forEach(step -> checkStep((SqlSelect) step, name));
    boolean distinct = isDistinct(union);
    items.add(new Seed(item, without(union, Set.copyOf(steps), distinct)));
    return new RecursiveQuery(
        items, Rewriter.balanced(SqlStdOperatorTable.UNION_ALL, steps), distinct, limits);
  }

  private static boolean isDistinct(SqlNode union) {
    return !((SqlSetOperator) ((SqlCall) union).getOperator()).isAll();
  }

  /** The operands of a tree of unions. */
  public static Stream<SqlNode> blocks(SqlNode query) {
    return query.getKind() == SqlKind.UNION
        ? ((SqlCall) query).getOperandList().stream().flatMap(RecursiveQuery::blocks)
        : Stream.of(query);
  }

  /** The union without its trailing recursive blocks, or null if it has no others. */
  private static SqlNode without(SqlNode query, Set<SqlNode> steps, boolean distinct) {
    if (query.getKind() != SqlKind.UNION) {
      return steps.contains(query) ? null : query;
    }
    SqlCall union = (SqlCall) query;
    SqlNode left = without(union.operand(0), steps, distinct);
    SqlNode right = without(union.operand(1), steps, distinct);
    if (right == null && !distinct && isDistinct(union)) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "recursive query blocks with UNION DISTINCT then UNION ALL");
    }
    return right == null ? left : union.getOperator().createCall(SqlParserPos.ZERO, left, right);
  }

  private static boolean reads(SqlNode block, String name) {
    return block instanceof SqlSelect select && names(select.getFrom(), name);
  }

  private static boolean names(SqlNode from, String name) {
    if (from instanceof SqlJoin join) {
      boolean left = names(join.getLeft(), name);
      boolean right = names(join.getRight(), name);
      if ((left && join.getJoinType() == JoinType.RIGHT)
          || (right && join.getJoinType() == JoinType.LEFT)) {
        throw SqlError.CTE_FORBIDDEN_JOIN_ORDER.with(name);
      }
      return left || right;
    }
    return from != null
        && SqlUtil.stripAs(from) instanceof SqlIdentifier table
        && table.names.equals(List.of(name));
  }

  private static void checkStep(SqlSelect step, String name) {
    if (step.getGroup() != null
        || Expressions.hasAggregate(step.getSelectList())
        || Expressions.hasWindow(step.getSelectList())) {
      throw SqlError.CTE_FORBIDS_AGGREGATION.with(name);
    }
    if (step.isDistinct() || step.hasOrderBy() || step.getFetch() != null) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "ORDER BY / LIMIT / SELECT DISTINCT in recursive query block of Common Table Expression");
    }
  }
}
