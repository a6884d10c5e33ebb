package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.KeyCoder;
import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.Allocation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Numbers the distinct combinations of some fields' values, in the order of their first rows. */
@NullMarked
final class GroupNumbers {
  private final List<KeyCoder> coders;
  private final LongTable table;

  GroupNumbers(List<ColumnType> types, BatchRun run) {
    Allocation memory = run.allocateBuffer();
    coders = types.stream().map(type -> KeyCoder.of(type, run.local().memory())).toList();
    table = new LongTable(types.size(), 0, bytes -> Abandoned.unlessReserved(memory, bytes));
  }

  int size() {
    return table.size();
  }

  /** Runs on a worker. The result numbers the rows, on the session's thread. */
  Supplier<int[]> prepare(int rows, List<Vector> fields, Allocation memory) {
    List<KeyCoder.Prepared> keys = new ArrayList<>();
    for (int i = 0; i < fields.size(); i++) {
      keys.add(coders.get(i).prepare(fields.get(i), memory));
    }
    return () -> table.intern(rows, keys.stream().map(KeyCoder.Prepared::intern).toList());
  }
}
