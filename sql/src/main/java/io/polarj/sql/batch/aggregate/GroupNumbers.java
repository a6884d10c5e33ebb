package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.vector.KeyCoder;
import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.OutOfWorkMemory;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.memory.Allocation;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers the distinct combinations of some fields' values, in the order of their first rows. Only
 * {@link #prepare} runs on workers.
 */
@NullMarked
final class GroupNumbers {
  private final List<KeyCoder> coders;
  private final LongTable table;
  private final Allocation memory;

  GroupNumbers(List<ColumnType> types, BatchRun run) {
    memory = run.allocateBuffer();
    coders = types.stream().map(type -> KeyCoder.of(type, run.newKeyTable())).toList();
    table = new LongTable(types.size(), 0, bytes -> OutOfWorkMemory.unlessReserved(memory, bytes));
  }

  int size() {
    return table.size();
  }

  /** Prepares the keys of the first fields. */
  List<KeyCoder.Prepared> prepare(List<Vector> fields, Worker worker) {
    return IntStream.range(0, fields.size())
        .mapToObj(i -> prepare(i, fields.get(i), worker))
        .toList();
  }

  KeyCoder.Prepared prepare(int field, Vector values, Worker worker) {
    return coders.get(field).prepareRemembering(values, worker::keep, memory);
  }

  /** Whether these rows can be numbered: each value has a number, and the memory suffices. */
  boolean admits(int rows, List<KeyCoder.Prepared> keys) {
    try {
      table.reserve(rows);
      return keys.stream().allMatch(KeyCoder.Prepared::isComplete);
    } catch (OutOfWorkMemory _) {
      return false;
    }
  }

  /** Numbers rows that it {@link #admits}. */
  int[] intern(int rows, List<KeyCoder.Prepared> keys) {
    return table.intern(rows, keys.stream().map(KeyCoder.Prepared::intern).toList());
  }

  /** The number of each row, or {@link LongTable#ABSENT}. */
  int[] find(int rows, List<KeyCoder.Prepared> keys) {
    int[] found = table.find(rows, keys.stream().map(KeyCoder.Prepared::find).toList());
    keys.forEach(key -> key.markFormless(found));
    return found;
  }
}
