package io.polarj.sql.exec;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.ast.Statement;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.AggregateNode;
import io.polarj.sql.operator.FirstRowsNode;
import io.polarj.sql.operator.HashJoinNode;
import io.polarj.sql.operator.IndexJoinNode;
import io.polarj.sql.operator.LooseScanNode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.SortNode;
import io.polarj.sql.operator.TableAccess;
import io.polarj.sql.operator.VirtualScanNode;
import io.polarj.sql.plan.SubQueryPlan;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** EXPLAIN: a row per table as MySQL prints it, or (FORMAT=TREE) the operators as a tree. */
final class Explanation {
  private static final ColumnType TEXT =
      new ColumnType(TypeKind.VARCHAR, false, 1024, 0, Collation.UTF8MB4_0900_AI_CI, List.of());
  private static final ColumnType NUMBER =
      new ColumnType(TypeKind.BIGINT, false, 20, 0, Collation.BINARY, List.of());

  static final List<ResultColumn> COLUMNS =
      List.of(
          ResultColumn.of("id", NUMBER),
          ResultColumn.of("select_type", TEXT),
          ResultColumn.of("table", TEXT),
          ResultColumn.of("partitions", TEXT),
          ResultColumn.of("type", TEXT),
          ResultColumn.of("possible_keys", TEXT),
          ResultColumn.of("key", TEXT),
          ResultColumn.of("key_len", TEXT),
          ResultColumn.of("ref", TEXT),
          ResultColumn.of("rows", NUMBER),
          ResultColumn.of("filtered", ColumnType.of(TypeKind.DOUBLE)),
          ResultColumn.of("Extra", TEXT));

  /** The result of the formats that return one text. */
  static final List<ResultColumn> DOCUMENT = List.of(ResultColumn.of("EXPLAIN", TEXT));

  private static final int EXTRA = COLUMNS.size() - 1;

  private final List<Object[]> rows = new ArrayList<>();
  private final StringBuilder tree = new StringBuilder();
  private long selectId = 1;
  private String selectType = "SIMPLE";

  private Explanation() {}

  static List<ResultColumn> columns(Statement.Explain explain) {
    return explain.format().equals("TRADITIONAL") ? COLUMNS : DOCUMENT;
  }

  /** The operators that read the statement's rows, or null if it reads none. */
  static PlanNode source(StatementPlan plan) {
    return switch (plan) {
      case QueryPlan query -> query.node();
      case UpdatePlan update -> update.source();
      case DeletePlan delete -> delete.source();
      case InsertPlan insert -> insert.source();
      case JoinChangePlan change -> change.source();
      default -> null;
    };
  }

  static void send(StatementPlan plan, Statement.Explain explain, ResultSink sink) {
    PlanNode node = source(plan);
    Explanation explanation = new Explanation();
    switch (explain.format()) {
      case "TRADITIONAL" -> {
        explanation.queryBlocks(plan);
        sink.columns(COLUMNS);
        explanation.rows.forEach(sink::row);
      }
      case "TREE" -> {
        sink.columns(DOCUMENT);
        sink.row(new Object[] {node == null ? "" : tree(node) + subQueryTrees(plan)});
      }
      case "JSON" -> {
        explanation.queryBlocks(plan);
        sink.columns(DOCUMENT);
        sink.row(new Object[] {JsonExplanation.of(explanation.rows)});
      }
      default -> throw SqlError.UNKNOWN_EXPLAIN_FORMAT.with(explain.format());
    }
    sink.end();
  }

  private void queryBlocks(StatementPlan plan) {
    List<SubQueryPlan> subQueries = plan.basis().subQueries();
    selectType = subQueries.isEmpty() ? "SIMPLE" : "PRIMARY";
    if (source(plan) == null && plan instanceof InsertPlan) {
      selectType = "INSERT";
    }
    queryBlock(source(plan));
    for (SubQueryPlan subQuery : subQueries) {
      selectId++;
      selectType = subQuery.perRow() == null ? "SUBQUERY" : "DEPENDENT SUBQUERY";
      int first = rows.size();
      queryBlock(subQuery.perRow() == null ? subQuery.materialized() : subQuery.perRow());
      if (subQuery.perRow() != null && subQuery.materialized() != null) {
        addExtra(first, "Materialize after many lookups");
      }
    }
  }

  /** {@code root} may be null. */
  private void queryBlock(PlanNode root) {
    int first = rows.size();
    if (root != null) {
      tables(root, false);
    }
    if (rows.size() == first) {
      row(null, null, "No tables used");
    }
  }

  private void addExtra(int row, String note) {
    if (row < rows.size()) {
      rows.get(row)[EXTRA] = with((String) rows.get(row)[EXTRA], note);
    }
  }

  private static String subQueryTrees(StatementPlan plan) {
    Explanation explanation = new Explanation();
    for (SubQueryPlan subQuery : plan.basis().subQueries()) {
      explanation.selectId++;
      explanation.subQueryTree(subQuery.perRow(), "dependent");
      explanation.subQueryTree(
          subQuery.materialized(),
          subQuery.perRow() == null ? "run only once" : "run only once, after many lookups");
    }
    return explanation.tree.toString();
  }

  private void subQueryTree(PlanNode root, String mode) {
    if (root != null) {
      tree.append("-> Select #%d (subquery; %s)\n".formatted(selectId, mode));
      tree(root, 1);
    }
  }

  private void row(String table, String type, String extra) {
    rows.add(
        new Object[] {
          selectId, selectType, table, null, type, null, null, null, null, null, null, extra
        });
  }

  static String tree(PlanNode root) {
    Explanation explanation = new Explanation();
    explanation.tree(root, 0);
    return explanation.tree.toString();
  }

  private void tree(PlanNode node, int depth) {
    tree.append("    ".repeat(depth)).append("-> ").append(node.label());
    tree.append("  (rows=").append(Math.max(1, Math.round(node.estimatedRows()))).append(")");
    tree.append(node instanceof MeasuredNode measured ? " " + measured.measurements() : "")
        .append("\n");
    node.inputs().forEach(input -> tree(input, depth + 1));
  }

  private void tables(PlanNode node, boolean sorted) {
    switch (node) {
      case ScanNode scan -> access(scan.access(), sorted);
      case LooseScanNode scan -> access(scan.access(), sorted);
      case FirstRowsNode ends when ends.inputs().stream().allMatch(Explanation::hasNoFilter) ->
          row(null, null, "Select tables optimized away");
      case IndexJoinNode join -> {
        tables(join.inputs().get(0), sorted);
        access(join.access(), false);
      }
      case HashJoinNode join -> {
        tables(join.left(), sorted);
        int before = rows.size();
        tables(join.right(), false);
        addExtra(before, "Using join buffer (hash join)");
      }
      case AggregateNode groups when groups.groupFields().length > 0 -> {
        int first = rows.size();
        tables(groups.input(), sorted);
        addExtra(first, "Using temporary");
      }
      case VirtualScanNode virtual ->
          row(virtual.table(), virtual.names().isEmpty() ? "ALL" : "ref", null);
      default -> node.inputs().forEach(input -> tables(input, sorted || node instanceof SortNode));
    }
  }

  private static boolean hasNoFilter(PlanNode node) {
    return node instanceof ScanNode scan && scan.access().residual() == null;
  }

  private static String with(String extra, String more) {
    return extra == null ? more : extra + "; " + more;
  }

  private void access(TableAccess access, boolean sorted) {
    if (access.impossible() && rows.isEmpty()) {
      row(null, null, "Impossible WHERE");
      return;
    }
    IndexDef index = access.index();
    String type =
        switch (access.type()) {
          case SCAN -> index.primary() ? "ALL" : "index";
          case POINT -> rows.isEmpty() ? "const" : "eq_ref";
          case LOOKUP -> "ref";
          case RANGE, SKIP_SCAN, LOOSE_SCAN -> "range";
          case UNION -> "index_merge";
          case FULLTEXT -> "fulltext";
        };
    boolean keyed = access.type() != AccessType.SCAN || !index.primary();
    String keys = access.indexes().stream().map(IndexDef::name).collect(Collectors.joining(","));
    String extra = access.type() == AccessType.UNION ? "Using union(" + keys + ")" : null;
    if (access.residual() != null) {
      extra = with(extra, "Using where");
    }
    if (access.type() == AccessType.SKIP_SCAN) {
      extra = with(extra, "Using index for skip scan");
    } else if (access.type() == AccessType.LOOSE_SCAN) {
      extra = with(extra, "Using index for group-by");
    } else if (access.indexOnly() && !index.primary()) {
      extra = with(extra, "Using index");
    }
    if (access.reverse()) {
      extra = with(extra, "Backward index scan");
    }
    if (sorted) {
      extra = with(extra, "Using filesort");
    }
    rows.add(
        new Object[] {
          selectId,
          selectType,
          access.alias(),
          null,
          type,
          keyed ? keys : null,
          keyed ? keys : null,
          null,
          null,
          Math.max(1, Math.round(access.estimatedRows())),
          100.0,
          extra
        });
  }
}
