package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.plan.estimate.SubQueryPlan;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/** EXPLAIN: a row per table as MySQL prints it, or (FORMAT=TREE) the operators as a tree. */
public final class Explanation {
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

  private final StringBuilder tree = new StringBuilder();
  private long selectId = 1;

  private Explanation() {}

  /** The format that the statement names, or else that of explain_format. */
  private static String format(Statement.Explain explain, Session session) {
    return explain.format() != null
        ? explain.format()
        : session.variable(Variables.EXPLAIN_FORMAT).replace("_STRICT", "");
  }

  /** The operators that read the statement's rows, or null if it reads none. */
  public static PlanNode source(StatementPlan plan) {
    return switch (plan) {
      case QueryPlan query -> query.node();
      case AnalyzePlan analyzed -> source(analyzed.plan());
      case IntoVariablesPlan into -> source(into.query());
      case IntoFilePlan into -> source(into.query());
      case UpdatePlan update -> update.source();
      case DeletePlan delete -> delete.source();
      case InsertPlan insert -> insert.source();
      case JoinChangePlan change -> change.source();
      default -> null;
    };
  }

  /** {@code rule} is the title of the statement's rule, or null. */
  public static void send(
      StatementPlan plan,
      Statement.Explain explain,
      String rule,
      Session session,
      ResultSink sink) {
    if (explain.variable() != null) {
      assign(plan, explain, session);
      sink.ok(0, 0, "");
      return;
    }
    switch (format(explain, session)) {
      case "TRADITIONAL" -> {
        sink.columns(COLUMNS);
        List<Object[]> rows = ExplainRows.of(plan);
        if (rule != null) {
          ExplainRows.addExtra(rows.getFirst(), "Statement rule " + rule);
        }
        rows.forEach(sink::row);
      }
      case "TREE" -> {
        sink.columns(DOCUMENT);
        sink.row(new Object[] {tree(plan) + (rule == null ? "" : "Statement rule " + rule + "\n")});
      }
      case "JSON" -> {
        sink.columns(DOCUMENT);
        sink.row(new Object[] {JsonExplanation.of(ExplainRows.of(plan))});
      }
      default -> throw SqlError.UNKNOWN_EXPLAIN_FORMAT.with(explain.format());
    }
    sink.end();
  }

  private static void assign(StatementPlan plan, Statement.Explain explain, Session session) {
    explain.requireAssignableFormat();
    String document = JsonExplanation.of(ExplainRows.of(plan));
    ResultValues.assign(
        new VariableTarget.User(explain.variable()),
        document,
        MySqlTypes.string(document.length(), Collation.UTF8MB3_GENERAL_CI),
        session);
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

  static String tree(StatementPlan plan) {
    PlanNode node = source(plan);
    return node == null ? "" : tree(node) + subQueryTrees(plan);
  }

  static String tree(PlanNode root) {
    Explanation explanation = new Explanation();
    explanation.tree(root, 0);
    return explanation.tree.toString();
  }

  private void tree(Operator node, int depth) {
    tree.append("    ".repeat(depth)).append("-> ").append(node.label());
    tree.append("  (rows=").append(Math.max(1, Math.round(node.estimatedRows()))).append(")");
    String measurements = node.measurements();
    tree.append(measurements.isEmpty() ? "" : " " + measurements).append("\n");
    node.shownInputs().forEach(input -> tree(input, depth + 1));
  }
}
