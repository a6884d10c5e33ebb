package io.polarj.sql.batch;

import io.polarj.engine.api.ColumnScan;
import io.polarj.sql.batch.kernel.Compare;
import io.polarj.sql.batch.kernel.Conjunction;
import io.polarj.sql.batch.kernel.Kernel;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.TableAccess;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads columns of a table, and filters them.
 *
 * @param access the ranges of the primary key and the partitions that can have matching rows
 * @param bounds follow from the conditions, and rule out parts by their minima and maxima
 */
@NullMarked
public record BatchScan(
    TableAccess access,
    int[] columns,
    Conjunction conditions,
    List<Bound> bounds,
    double estimatedRows)
    implements BatchOperator {

  /** A comparison of a field with a constant; see {@link Compare#bounds}. */
  public record Bound(int field, Compare comparison) {}

  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    List<KeyFilter> sorted = filters.stream().sorted(KeyFilter.BY_DENSITY).toList();
    ColumnScan scan = access.scanColumns(run.statement(), columns);
    Pipeline stored =
        () -> {
          ColumnScan.Part part = scan.next();
          return part == null ? null : () -> new StoredPart(this, part, sorted);
        };
    return stored.map((batch, worker) -> {
      Batch rest = batch;
      for (KeyFilter filter : sorted) {
        rest = filter.filter(rest);
      }
      return conditions.filter(rest, worker);
    });
  }

  int width() {
    return access.def().columns().size();
  }

  @Nullable Form form(int column) {
    return Form.ofColumn(access.def().columns().get(column).type());
  }

  /** Whether no row is wanted whose number in the column lies between these two. */
  boolean excludes(int column, long min, long max, List<KeyFilter> filters, Worker worker) {
    for (KeyFilter filter : filters) {
      if (filter.field() == column
          && filter.form().equals(form(column))
          && filter.excludes(min, max)) {
        return true;
      }
    }
    for (Bound bound : bounds) {
      if (bound.field == column && (min > max || failsBoth(bound, min, max, worker))) {
        return true;
      }
    }
    return false;
  }

  private boolean failsBoth(Bound bound, long min, long max, Worker worker) {
    Form form = Objects.requireNonNull(form(bound.field));
    Batch ends = new Batch(2, width(), _ -> new Vector(new long[] {min, max}, form));
    Kernel unknown = (_, _) -> Vector.integers(new long[] {1, 1});
    return bound.comparison.orElse(unknown).matches(ends, worker).length == 0;
  }

  @Override
  public boolean keepsTableOrder() {
    return true;
  }

  @Override
  public String label() {
    return (access.type() == AccessType.SCAN ? "Column scan on " : "Column range scan on ")
        + access.def().name()
        + (conditions.isEmpty() ? "" : " with filter");
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of();
  }
}
