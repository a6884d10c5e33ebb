package io.polarj.engine.alter;

import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The rows that a constraint is verified against. Their scan reports progress, and {@code scans}
 * runs it on the calling thread.
 */
public record ObservedContents(
    TableChange.Contents contents, BuildProgress progress, Executor scans)
    implements TableChange.Contents {
  @Override
  public TableDef def() {
    return contents.def();
  }

  @Override
  public long rowCountEstimate() {
    return contents.rowCountEstimate();
  }

  @Override
  public void forEachRow(Consumer<Object[]> action) {
    progress.begin("checking constraints", rowCountEstimate());
    scans.execute(() -> contents.forEachRow(action.andThen(_ -> progress.step())));
  }

  @Override
  public boolean contains(IndexDef index, Object[] prefix) {
    return contents.contains(index, prefix);
  }
}
