package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.OutOfWorkMemory;
import io.polarj.sql.batch.vector.Worker;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies a step to each batch of its input, and halves a batch for which it has no memory. */
@NullMarked
final class SteppedSource implements BatchSource {
  private final BatchSource input;
  private final Pipeline.Step step;
  private final Deque<Batch> laterHalves = new ArrayDeque<>(0);
  private BatchSource output = EMPTY;

  SteppedSource(BatchSource input, Pipeline.Step step) {
    this.input = input;
    this.step = step;
  }

  @Override
  public @Nullable Batch next(Worker worker) {
    Batch result = output.next(worker);
    while (result == null) {
      Batch batch = laterHalves.isEmpty() ? input.next(worker) : laterHalves.pop();
      if (batch == null || batch.size() == 0) {
        return batch;
      }
      output = apply(batch, worker);
      result = output.next(worker);
    }
    return result;
  }

  private BatchSource apply(Batch batch, Worker worker) {
    Worker.Mark mark = worker.mark();
    try {
      return step.apply(batch, worker);
    } catch (OutOfWorkMemory _) {
      worker.undo(mark);
      List<Batch> halves = batch.halves();
      laterHalves.push(halves.getLast());
      return apply(halves.getFirst(), worker);
    }
  }

  @Override
  public void close() {
    input.close();
  }
}
