package io.polarj.sql.batch.join;

import io.polarj.sql.batch.kernel.Conjunction;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.Collected;
import io.polarj.sql.batch.pipeline.KeyBitmap;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.operator.JoinCounts;
import io.polarj.sql.operator.JoinStage;
import io.polarj.sql.operator.PlanMonitor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A hash join, which keeps the order of the probe side. Both inputs have the join's full width, and
 * fill different fields of it.
 *
 * <p>The keys of the side that is read first become a {@link KeyFilter} for the other. That is
 * usually the build side. An outer, semi- or antijoin cannot swap its sides, so it reads a small
 * probe side first, and then builds only on the rows that can match.
 *
 * @param condition applies to the pairs of rows with equal keys
 * @param observed null if the planner cannot learn from the join's counts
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
    double estimatedRows,
    @Nullable Observed observed)
    implements BatchOperator {
  /** The rows that the join returns for one row of the probe side. */
  public enum Kind {
    INNER("Inner hash join"),
    LEFT("Left hash join"),
    SEMI("Hash semijoin"),
    ANTI("Hash antijoin"),
    /** The row itself, with 1 in the join's last field if it has a match, and otherwise 0. */
    MARK("Hash mark join"),
    /** NOT IN with one key and no condition, for which a NULL on either side is no mismatch. */
    NOT_IN("Hash antijoin for NOT IN");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  /** {@code fields} are those that the join must keep of a row, in ascending order. */
  public record Input(BatchOperator operator, int width, int[] fields) {
    boolean has(int field) {
      return Arrays.binarySearch(fields, field) >= 0;
    }
  }

  /** {@code buildsLeft}: whether the build side is the stage's left side, or its added input. */
  public record Observed(JoinStage stage, boolean buildsLeft) {}

  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    PlanMonitor monitor = run.statement().monitor();
    if (monitor == null || observed == null) {
      return open(run, filters, _ -> {});
    }
    JoinCounts counts = PlanMonitor.countsOf(observed.stage, run.statement());
    JoinCounts.Count built = observed.buildsLeft ? counts.left() : counts.input();
    IntConsumer onBuild =
        rows -> {
          built.add(rows);
          built.finish();
          monitor.checkNow();
        };
    return open(run, filters, onBuild)
        .map((batch, worker) -> {
          monitor.addBatch(counts, batch.size(), worker.execution());
          return batch;
        });
  }

  /** {@code onBuild} receives the size of the build side, unless filters have reduced it. */
  private Pipeline open(BatchRun run, List<KeyFilter> filters, IntConsumer onBuild) {
    List<KeyFilter> ofProbe = new ArrayList<>();
    List<KeyFilter> ofBuild = new ArrayList<>();
    for (KeyFilter filter : filters) {
      if (probe.has(filter.field())) {
        ofProbe.add(filter);
      } else if (kind == Kind.INNER) {
        ofBuild.add(filter);
      }
    }
    Pipeline readFirst = null;
    if (probeFirst) {
      Collected rows =
          new Collected(run.open(probe.operator, ofProbe), probe.width, probe.fields, run);
      Batch whole = rows.whole();
      if (whole == null) {
        readFirst = Pipeline.serial(_ -> rows.poll());
      } else if (whole.size() == 0) {
        return Pipeline.EMPTY;
      } else {
        ofBuild.addAll(filtersFrom(whole, run));
        readFirst = Pipeline.of(whole);
      }
    }
    JoinTable table = buildTable(ofBuild, run, onBuild);
    boolean needsMatch = kind == Kind.INNER || kind == Kind.SEMI;
    if (needsMatch ? table.isEmpty() : kind == Kind.NOT_IN && table.hasNullKey()) {
      return Pipeline.EMPTY;
    }
    if (needsMatch && readFirst == null) {
      ofProbe.addAll(table.filters(run.allocateBuffer()));
    }
    return (readFirst != null ? readFirst : run.open(probe.operator, ofProbe))
        .then((batch, worker) -> new Probe(this, table, batch, worker));
  }

  /** The rows of a table have the values of the keys after the build side's own fields. */
  private JoinTable buildTable(List<KeyFilter> filters, BatchRun run, IntConsumer onBuild) {
    int[] keyFields = IntStream.range(build.width, build.width + keys.size()).toArray();
    Collected rows =
        new Collected(
            run.open(build.operator, filters).map(this::withKeys),
            build.width + keys.size(),
            IntStream.concat(IntStream.of(build.fields), IntStream.of(keyFields)).toArray(),
            run);
    Batch whole = rows.whole();
    if (whole != null && whole.size() > 0 && filters.isEmpty()) {
      onBuild.accept(whole.size());
    }
    JoinTable table = whole == null ? null : MemoryJoinTable.tryBuild(keys, keyFields, whole, run);
    return table != null ? table : new SpillingJoinTable(keys, keyFields, build, rows, run);
  }

  private Batch withKeys(Batch batch, Worker worker) {
    List<Vector> values =
        keys.stream().map(key -> key.build().value().eval(batch, worker)).toList();
    return batch.withFields(
        build.width + keys.size(),
        field -> field < build.width ? batch.field(field) : values.get(field - build.width));
  }

  private List<KeyFilter> filtersFrom(Batch probeRows, BatchRun run) {
    List<KeyFilter> filters = new ArrayList<>();
    for (JoinKey key : keys) {
      if (key.probe().field() >= 0 && key.build().field() >= 0) {
        Vector values = probeRows.field(key.probe().field());
        if (values.form().equals(key.form())) {
          KeyBitmap set = KeyBitmap.of(values, run.allocateBuffer());
          filters.add(
              new KeyFilter(key.build().field(), values.form(), values.min(), values.max(), set));
        }
      }
    }
    return filters;
  }

  @Override
  public boolean keepsTableOrder() {
    return kind != Kind.INNER && probe.operator.keepsTableOrder();
  }

  @Override
  public String label() {
    return kind.label
        + (keys.isEmpty() ? " without a key" : "")
        + (probeFirst ? ", filtered by the first input's keys" : "");
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of(probe.operator, build.operator);
  }
}
