package io.polarj.sql.batch;

import io.polarj.engine.error.EngineException;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchProfile;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.ConstantWarnings;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.NeedsSessionThread;
import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes a part of a query on batches, and returns the result as rows.
 *
 * <p>The batch operators finish before the first row is returned, and have no side effects. They
 * never spill, warn about a row or report an error. In these cases they are abandoned and the row
 * plan runs instead, so that only the row operators need rules for them.
 *
 * @param fields the fields that the consumer reads
 * @param constants see {@link BatchRun}
 */
@NullMarked
public record BatchNode(
    BatchOperator root,
    int width,
    int[] fields,
    List<Expr> constants,
    PlanNode rows,
    BatchProfile profile)
    implements PlanNode {
  private static final Logger LOG = LoggerFactory.getLogger(BatchNode.class);

  @Override
  public RowSource open(Execution execution) {
    if (!execution.allowsBatches()) {
      profile.abandoned("another part of the query fell back");
      return rows.open(execution);
    }
    execution.count(StatusCounter.POLARJ_BATCH_RUNS);
    try {
      return run(execution);
    } catch (Abandoned | NeedsSessionThread | SqlException | EngineException.NotSupported e) {
      // An error of the query recurs in the row plan, which reports it.
      execution.session().checkInterrupted();
      LOG.debug("batch execution was abandoned", e);
      profile.abandoned(String.valueOf(e.getMessage()));
      execution.count(StatusCounter.POLARJ_BATCH_FALLBACKS);
      execution.forbidBatches();
      return rows.open(execution);
    }
  }

  private RowSource run(Execution execution) {
    Allocation memory = execution.memory().allocateBuffer();
    try {
      ConstantWarnings warnings = new ConstantWarnings();
      Batch result =
          execution.session().warnings().unlessRaised(() -> compute(execution, warnings, memory));
      if (result == null) {
        throw new Abandoned("a warning");
      }
      warnings.raise(execution.session().warnings());
      return new Rows(result, execution, memory);
    } catch (RuntimeException e) {
      memory.close();
      throw e;
    }
  }

  private Batch compute(Execution execution, ConstantWarnings warnings, Allocation memory) {
    Batch result;
    try (BatchRun run = new BatchRun(execution, constants, warnings, profile)) {
      result = run.collect(run.open(root, List.of()), width, fields);
    }
    return result.kept(fields, memory);
  }

  private final class Rows implements RowSource {
    private final Batch batch;
    private final Execution execution;
    private final Allocation memory;
    private int position;

    Rows(Batch batch, Execution execution, Allocation memory) {
      this.batch = batch;
      this.execution = execution;
      this.memory = memory;
    }

    @Override
    public @Nullable Object @Nullable [] next() {
      execution.tick();
      return position == batch.size() ? null : batch.row(position++, fields);
    }

    @Override
    public void close() {
      memory.close();
    }
  }

  @Override
  public String label() {
    String reason = profile.abandoned();
    return reason == null ? "Batch execution" : "Batch execution, repeated by rows: " + reason;
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(rows);
  }

  @Override
  public List<Operator> shownInputs() {
    return profile.abandoned() == null
        ? List.of(profile.view(root))
        : List.of(profile.view(root), rows);
  }
}
