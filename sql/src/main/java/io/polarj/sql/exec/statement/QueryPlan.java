package io.polarj.sql.exec.statement;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultColumns;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/**
 * A query. {@code limited} is set if it has a LIMIT, which overrides sql_select_limit. {@code
 * counted}, if not null, holds the limits to apply here, because the node also returns rows that
 * only FOUND_ROWS() counts.
 */
record QueryPlan(
    Basis basis,
    PlanNode node,
    List<ResultColumn> columns,
    boolean writes,
    boolean limited,
    CountedLimits counted)
    implements StatementPlan.Read {
  /**
   * Limits that are applied while all rows are counted. The projections, innermost first, are
   * evaluated only for the rows that are sent.
   */
  record CountedLimits(Limits limits, List<ProjectNode> projections) {}

  QueryPlan {
    columns = ResultColumns.of(columns);
  }

  @Override
  public void run(Execution execution, ResultSink client) {
    send(node, execution, LocalTimes.of(columns, Session.of(execution), client));
  }

  /** Sends the rows of {@link #node} or of its input, with TIMESTAMP values in UTC. */
  void send(PlanNode source, Execution execution, ResultSink sink) {
    Session session = Session.of(execution);
    if (!session.variable(Variables.SQL_BIG_SELECTS)
        && largestEstimate(node) > session.variable(Variables.MAX_JOIN_SIZE)) {
      throw SqlError.TOO_BIG_SELECT.with();
    }
    try (RowSource rows = source.open(execution)) {
      // Fetch the first row before sending the columns, so that most errors reach the client
      // instead of a result set and not in the middle of one.
      Object[] row = rows.next();
      sink.columns(columns);
      long most =
          limited || session.inStoredProgram()
              ? Long.MAX_VALUE
              : session.variable(Variables.SQL_SELECT_LIMIT);
      long found =
          counted == null ? all(row, rows, most, sink) : counted(row, rows, most, execution, sink);
      execution.session().counters().foundRows(found);
    }
    sink.end();
  }

  private static double largestEstimate(Operator node) {
    return node.shownInputs().stream()
        .mapToDouble(QueryPlan::largestEstimate)
        .reduce(node.estimatedRows(), Math::max);
  }

  private static long all(Object[] first, RowSource rows, long most, ResultSink sink) {
    long count = 0;
    for (Object[] row = first;
        row != null && count < most;
        row = count < most ? rows.next() : null) {
      sink.row(row);
      count++;
    }
    return count;
  }

  private long counted(
      Object[] first, RowSource rows, long most, Execution execution, ResultSink sink) {
    long skipped = counted.limits().skippedRows(execution);
    long limit = Math.min(most, counted.limits().limitRows(execution));
    long count = 0;
    long sent = 0;
    for (Object[] row = first; row != null; row = rows.next()) {
      if (count++ >= skipped && sent < limit) {
        Object[] result = row;
        for (ProjectNode projection : counted.projections()) {
          result = projection.project(result, execution);
        }
        sink.row(result);
        sent++;
      }
    }
    return count;
  }
}
