package io.polarj.sql.batch.pipeline;

import io.polarj.sql.operator.Operator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What the operators of one batch plan did, for EXPLAIN ANALYZE. */
@NullMarked
public final class BatchProfile {
  /** Measures nothing. */
  public static final BatchProfile NONE = new BatchProfile();

  private static final class Counts {
    final long opened = System.nanoTime();
    long firstNanos;
    long lastNanos;
    long rows;

    synchronized void add(int moreRows) {
      lastNanos = System.nanoTime() - opened;
      firstNanos = rows == 0 ? lastNanos : firstNanos;
      rows += moreRows;
    }

    synchronized void forget(long countedRows) {
      rows -= countedRows;
    }

    synchronized String describe() {
      return Operator.measurements(firstNanos / 1e6, lastNanos / 1e6, rows, 1);
    }
  }

  private final IdentityHashMap<BatchOperator, Counts> counts = new IdentityHashMap<>();

  Pipeline measured(BatchOperator operator, Supplier<Pipeline> open) {
    if (this == NONE) {
      return open.get();
    }
    Counts own = new Counts();
    counts.put(operator, own);
    Pipeline pipeline = open.get();
    own.add(0);
    return () -> {
      Pipeline.Part part = pipeline.next();
      return part == null ? null : counted(part, own);
    };
  }

  /** If a worker gives a part up and it is opened again, only the last attempt counts. */
  private static Pipeline.Part counted(Pipeline.Part part, Counts total) {
    AtomicLong ofAttempt = new AtomicLong();
    return () -> {
      total.forget(ofAttempt.getAndSet(0));
      return new SteppedSource(
          part.open(),
          (batch, _) -> {
            ofAttempt.addAndGet(batch.size());
            total.add(batch.size());
            return BatchSource.of(batch);
          });
    };
  }

  /** The operator and its inputs, with their measurements. */
  public Operator view(BatchOperator operator) {
    return operator.onlyMovesFields() ? view(operator.inputs().getFirst()) : new View(operator);
  }

  private final class View implements Operator {
    private final BatchOperator operator;

    View(BatchOperator operator) {
      this.operator = operator;
    }

    @Override
    public String label() {
      return operator.label();
    }

    @Override
    public List<Operator> inputs() {
      return operator.inputs().stream().map(BatchProfile.this::view).toList();
    }

    @Override
    public List<? extends Operator> shownInputs() {
      return operator.inputs().isEmpty() ? operator.shownInputs() : inputs();
    }

    @Override
    public double estimatedRows() {
      return operator.estimatedRows();
    }

    @Override
    public String measurements() {
      Counts own = counts.get(operator);
      return own != null ? own.describe() : BatchProfile.this == NONE ? "" : NEVER_EXECUTED;
    }
  }
}
