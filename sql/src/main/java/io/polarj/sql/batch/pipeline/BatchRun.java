package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.expr.ConstantWarnings;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PartQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** One execution of a tree of batch operators. Used by the session's thread. */
@NullMarked
public final class BatchRun implements AutoCloseable {
  /** Condenses a batch on a worker. The result runs on the session's thread, in the rows' order. */
  public interface Reducer {
    Runnable reduce(Batch batch, Execution worker, Allocation memory);
  }

  /** The objects of a result that waits for the end of its part, besides its arrays. */
  private static final int RESULT_BYTES = 512;

  private final Execution statement;
  private final Execution local;
  private final BatchProfile profile;

  /** {@code constants} are the expressions whose values only the session's thread can find. */
  public BatchRun(
      Execution execution, List<Expr> constants, ConstantWarnings warnings, BatchProfile profile) {
    this.statement = execution.isolated();
    statement.deferWarningsTo(warnings);
    this.profile = profile;
    constants.forEach(constant -> constant.eval(Execution.NO_ROW, statement));
    this.local = statement.fork(() -> false);
  }

  /** For row operators. What they cache does not outlast this run. */
  public Execution statement() {
    return statement;
  }

  /** Like that of a worker: it cannot spill or warn, and its memory is released with this run. */
  public Execution local() {
    return local;
  }

  public Allocation allocateBuffer() {
    return local.memory().allocateBuffer();
  }

  public Pipeline open(BatchOperator operator, List<KeyFilter> filters) {
    return profile.measured(operator, () -> operator.open(this, filters));
  }

  /** Runs all parts, on as many threads as the session allows. */
  public void drain(Pipeline pipeline, Reducer reducer) {
    long degree = statement.session().variable(QueryVariables.PARALLEL_DEGREE);
    try (PartQueue<List<Runnable>> queue = new PartQueue<>((int) degree, statement)) {
      while (true) {
        for (Pipeline.Part part; !queue.isFull() && (part = pipeline.next()) != null; ) {
          queue.add(task(part, reducer));
        }
        PartQueue.Part<List<Runnable>> done = queue.poll();
        if (done == null) {
          return;
        }
        try {
          if (done.failure() instanceof RuntimeException failure) {
            throw failure;
          } else if (done.failure() != null) {
            throw new Abandoned(done.failure().toString());
          }
          done.result().forEach(Runnable::run);
          statement.addCounts(done.worker());
          if (degree > 1) {
            statement.count(StatusCounter.POLARJ_PARALLEL_PARTS);
          }
        } finally {
          done.release();
        }
      }
    }
  }

  private static Function<Execution, List<Runnable>> task(Pipeline.Part part, Reducer reducer) {
    return worker -> {
      Allocation memory = worker.memory().allocateBuffer();
      List<Runnable> results = new ArrayList<>();
      part.emit(
          worker,
          batch -> {
            if (batch.size() > 0) {
              Abandoned.unlessReserved(memory, RESULT_BYTES);
              results.add(reducer.reduce(batch, worker, memory));
            }
          });
      return results;
    };
  }

  /** Keeps these fields of all rows in memory. */
  public Batch collect(Pipeline pipeline, int width, int[] fields) {
    List<Batch> batches = new ArrayList<>();
    Allocation all = allocateBuffer();
    drain(
        pipeline,
        (batch, _, memory) -> {
          long before = memory.bytes();
          Batch kept = batch.kept(fields, memory);
          // Even rows without fields must not exceed the size of an array.
          long bytes = memory.bytes() - before + (long) Integer.BYTES * kept.size();
          return () -> {
            Abandoned.unlessReserved(all, bytes);
            batches.add(kept);
          };
        });
    return Batch.concat(batches, width, fields);
  }

  @Override
  public void close() {
    local.memory().close();
  }
}
