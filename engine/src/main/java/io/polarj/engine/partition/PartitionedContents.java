package io.polarj.engine.partition;

import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.TableContents;
import java.util.List;
import java.util.function.Consumer;

/** The rows of all leaves of a partitioned table whose writers are locked out. */
public record PartitionedContents(TableDef def, List<TableContents> leaves)
    implements TableChange.Contents {

  @Override
  public long rowCountEstimate() {
    return leaves.stream().mapToLong(TableContents::rowCountEstimate).sum();
  }

  @Override
  public void forEachRow(Consumer<Object[]> action) {
    leaves.forEach(leaf -> leaf.forEachRow(action));
  }

  @Override
  public boolean contains(IndexDef index, Object[] prefix) {
    int position = def.indexes().indexOf(index);
    return leaves.stream()
        .anyMatch(leaf -> leaf.contains(leaf.def().indexes().get(position), prefix));
  }
}
