package io.polarj.sql.batch.join;

import io.polarj.sql.batch.kernel.Conjunction;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyBitmap;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A hash join. Both inputs have the join's full width, and fill different fields of it.
 *
 * <p>The keys of the side that is read first become a {@link KeyFilter} for the other. That is
 * usually the build side. An outer, semi- or antijoin cannot swap its sides, so it reads a small
 * probe side first, and then builds only on the rows that can match.
 *
 * @param condition applies to the pairs of rows with equal keys
 */
@NullMarked
public record BatchJoin(
    Kind kind,
    Input probe,
    Input build,
    List<JoinKey> keys,
    Conjunction condition,
    boolean probeFirst,
    int width,
    double estimatedRows)
    implements BatchOperator {
  /** The rows that the join returns for one row of the probe side. */
  public enum Kind {
    INNER("Inner hash join"),
    LEFT("Left hash join"),
    SEMI("Hash semijoin"),
    ANTI("Hash antijoin"),
    /** NOT IN with one key and no condition, for which a NULL on either side is no mismatch. */
    NOT_IN("Hash antijoin for NOT IN");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  /** {@code fields} are those that this join or a later operator reads, in ascending order. */
  public record Input(BatchOperator operator, int width, int[] fields) {
    boolean has(int field) {
      return Arrays.binarySearch(fields, field) >= 0;
    }
  }

  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    List<KeyFilter> ofProbe = new ArrayList<>();
    List<KeyFilter> ofBuild = new ArrayList<>();
    for (KeyFilter filter : filters) {
      if (probe.has(filter.field())) {
        ofProbe.add(filter);
      } else if (kind == Kind.INNER) {
        ofBuild.add(filter);
      }
    }
    Batch probeRows = probeFirst ? collect(probe, ofProbe, run) : null;
    if (probeRows != null) {
      if (probeRows.size() == 0) {
        return Pipeline.EMPTY;
      }
      ofBuild.addAll(filtersFrom(probeRows, run));
    }
    Batch buildRows = collect(build, ofBuild, run);
    JoinTable table = new JoinTable(keys, buildRows, run);
    boolean needsMatch = kind == Kind.INNER || kind == Kind.SEMI;
    if (needsMatch ? buildRows.size() == 0 : kind == Kind.NOT_IN && table.hasNullKey()) {
      return Pipeline.EMPTY;
    }
    if (needsMatch && probeRows == null) {
      ofProbe.addAll(table.filters(run.allocateBuffer()));
    }
    return (probeRows != null ? Pipeline.of(probeRows) : run.open(probe.operator, ofProbe))
        .then((batch, worker, out) -> new Probe(this, table, buildRows, batch, worker).join(out));
  }

  private static Batch collect(Input input, List<KeyFilter> filters, BatchRun run) {
    return run.collect(run.open(input.operator, filters), input.width, input.fields);
  }

  private List<KeyFilter> filtersFrom(Batch probeRows, BatchRun run) {
    List<KeyFilter> filters = new ArrayList<>();
    for (JoinKey key : keys) {
      if (key.probe().field() >= 0 && key.build().field() >= 0) {
        Vector values = probeRows.field(key.probe().field());
        if (values.form().equals(key.form())) {
          KeyBitmap set = KeyBitmap.of(values, run.allocateBuffer());
          filters.add(new KeyFilter(key.build().field(), values.min(), values.max(), set));
        }
      }
    }
    return filters;
  }

  /** A left join returns its unmatched rows last, unless all rows match alike. */
  @Override
  public boolean keepsTableOrder() {
    boolean inOrder =
        switch (kind) {
          case INNER -> false;
          case LEFT -> keys.isEmpty() && condition.isEmpty();
          case SEMI, ANTI, NOT_IN -> true;
        };
    return inOrder && probe.operator.keepsTableOrder();
  }

  @Override
  public String label() {
    return kind.label + (probeFirst ? ", filtered by the first input's keys" : "");
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of(probe.operator, build.operator);
  }
}
