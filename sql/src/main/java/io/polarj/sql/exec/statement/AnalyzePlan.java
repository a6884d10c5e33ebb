package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.plan.estimate.Expectation;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/** EXPLAIN ANALYZE: reads the rows of a statement without returning or changing them. */
public record AnalyzePlan(StatementPlan plan) implements StatementPlan {
  @Override
  public Basis basis() {
    return plan.basis();
  }

  @Override
  public Expectation expectation() {
    return plan.expectation();
  }

  @Override
  public boolean writes() {
    return plan.writes();
  }

  @Override
  public boolean reads() {
    return plan.reads();
  }

  @Override
  public boolean changes(TableDef def) {
    return plan.changes(def);
  }

  @Override
  public List<ResultColumn> columns() {
    return Explanation.DOCUMENT;
  }

  @Override
  public boolean modifiesWithoutKey() {
    return false;
  }

  @Override
  public boolean stores() {
    return false;
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    PlanNode source = Explanation.source(plan);
    if (source == null) {
      throw SqlError.NOT_SUPPORTED_YET.with("EXPLAIN ANALYZE of INSERT ... VALUES");
    }
    MeasuredNode root = new MeasuredNode(source);
    try (RowSource rows = root.open(execution)) {
      while (rows.next() != null) {
        execution.session().checkInterrupted();
      }
    }
    sink.columns(columns());
    sink.row(new Object[] {Explanation.tree(root)});
    sink.end();
  }
}
