package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.audit.Footprint;
import io.polarj.sql.bind.UsedDefinitions;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.plan.estimate.Expectation;
import io.polarj.sql.plan.estimate.StatisticsUsed;
import io.polarj.sql.plan.estimate.SubQueryPlan;
import io.polarj.sql.plan.estimate.ValueEstimates;
import io.polarj.sql.session.monitor.Explainable;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;
import java.util.Set;

/** A statement ready to run. Immutable and shared by sessions through the plan cache. */
public interface StatementPlan extends Explainable {
  /**
   * The properties common to all plans. An execution opens {@code tables} in this order, and reads
   * the first ones at {@code pastTimes}. {@code cost} estimates the work of its queries, in rows of
   * a table scan.
   */
  record Basis(
      CatalogUsed catalog,
      StatisticsUsed statistics,
      ValueEstimates estimates,
      List<TableDef> tables,
      UsedDefinitions definitions,
      List<Expr> pastTimes,
      Set<Long> tablesForUpdate,
      HintEffects hints,
      Footprint footprint,
      List<SubQueryPlan> subQueries,
      double cost,
      Expectation expectation,
      boolean locksReads,
      List<Expr> narrowedConstants,
      boolean cacheable) {
    /** Whether the definitions and statistics are still those that the plan was made for. */
    public boolean current() {
      return catalog.current() && statistics.current();
    }
  }

  Basis basis();

  /** Whether it changes rows, or locks them. */
  boolean writes();

  /** Whether it only reads, though it may lock what it reads. */
  boolean reads();

  /** Whether it changes rows of that table. */
  boolean changes(TableDef def);

  /** Whether it needs the table's metadata lock in write mode. */
  default boolean locksToWrite(TableDef def) {
    return changes(def) || (writes() && basis().tablesForUpdate().contains(def.id()));
  }

  /** Whether it modifies rows through a full table scan, which sql_safe_updates rejects. */
  boolean modifiesWithoutKey();

  /** Whether strict mode turns a lossy conversion during its execution into an error. */
  boolean stores();

  /** The result columns; empty for a statement without a result set. */
  default List<ResultColumn> columns() {
    return List.of();
  }

  /** Null unless the statement may be planned again while it runs. */
  default Expectation expectation() {
    return basis().expectation();
  }

  @Override
  default String explain() {
    return Explanation.tree(this);
  }

  void run(Execution execution, ResultSink sink);

  /** A plan that changes no rows itself. */
  interface Read extends StatementPlan {
    @Override
    default boolean reads() {
      return true;
    }

    @Override
    default boolean changes(TableDef def) {
      return false;
    }

    @Override
    default boolean modifiesWithoutKey() {
      return false;
    }

    @Override
    default boolean stores() {
      return false;
    }
  }

  /** The plan of a DML statement. */
  interface Change extends StatementPlan {
    @Override
    default boolean writes() {
      return true;
    }

    @Override
    default boolean reads() {
      return false;
    }

    @Override
    default List<ResultColumn> columns() {
      return List.of();
    }
  }
}
