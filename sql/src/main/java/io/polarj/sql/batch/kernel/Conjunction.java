package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Worker;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Conditions that rows must satisfy. Each sees only the rows that passed the earlier ones. */
@NullMarked
public record Conjunction(List<Kernel> conditions) {
  public boolean isEmpty() {
    return conditions.isEmpty();
  }

  /** The result may have no rows. */
  public Batch filter(Batch batch, Worker worker) {
    Batch rest = batch;
    for (int i = 0; i < conditions.size() && rest.size() > 0; i++) {
      rest = rest.select(conditions.get(i).matches(rest, worker));
    }
    return rest;
  }
}
