package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchReader;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Hash aggregation, with the fields and the order of an {@code AggregateNode}. Workers group each
 * batch on its own, and the session's thread merges these groups in the order of the rows.
 */
@NullMarked
public record BatchAggregate(
    BatchOperator input,
    int[] groupFields,
    List<ColumnType> groupTypes,
    List<Call> calls,
    double estimatedRows)
    implements BatchOperator {

  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    List<KeyFilter> below =
        filters.stream()
            .filter(filter -> filter.field() < groupFields.length)
            .map(filter -> filter.on(groupFields[filter.field()]))
            .toList();
    BatchGroups groups = new BatchGroups(this, run);
    BatchReader<BatchGroups.Reduced> reader = run.read(run.open(input, below), groups::reduce);
    for (BatchGroups.Reduced batch = reader.next(); batch != null; batch = reader.next()) {
      groups.merge(batch);
    }
    return groups.results();
  }

  @Override
  public String label() {
    return calls.isEmpty() ? "Distinct" : groupFields.length == 0 ? "Aggregate" : "Group aggregate";
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of(input);
  }
}
