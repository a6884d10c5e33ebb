package io.polarj.sql.spill;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * An append-only list of values or rows that moves to a temporary file when its memory runs out.
 * Elements must not be modified after they are added.
 */
public final class SpillList<T> implements AutoCloseable {
  private final StatementMemory memory;
  private final Class<T> type;
  private final Allocation allocation;
  private List<T> heap = new ArrayList<>();
  private ListFile<T> file;
  private int size;

  public SpillList(StatementMemory memory, Class<T> type) {
    this.memory = memory;
    this.type = type;
    this.allocation = memory.allocateBuffer();
  }

  public static SpillList<Object[]> ofRows(StatementMemory memory) {
    return new SpillList<>(memory, Object[].class);
  }

  public void add(T value) {
    if (size == Integer.MAX_VALUE) {
      throw SqlError.RECORD_FILE_FULL.with("intermediate result");
    }
    if (size == 0) {
      memory.count(StatusCounter.CREATED_TMP_TABLES);
    }
    if (file == null && !allocation.tryGrow(HeapSize.of(value))) {
      spill();
    }
    if (file == null) {
      heap.add(value);
    } else {
      file.append(size, value);
    }
    size++;
  }

  private void spill() {
    file = new ListFile<>(memory, type);
    memory.count(StatusCounter.CREATED_TMP_DISK_TABLES);
    for (int i = 0; i < size; i++) {
      file.append(i, heap.set(i, null));
    }
    heap = new ArrayList<>();
    allocation.close();
  }

  public T get(int index) {
    return file == null ? heap.get(index) : file.get(Objects.checkIndex(index, size));
  }

  public int size() {
    return size;
  }

  /** Other threads can read a list that is in memory and no longer changes. */
  boolean inMemory() {
    return file == null;
  }

  /** Releases the storage. The list is empty afterwards, and can be used again. */
  @Override
  public void close() {
    if (!heap.isEmpty()) {
      heap = new ArrayList<>();
    }
    size = 0;
    allocation.close();
    if (file != null) {
      ListFile<T> open = file;
      file = null;
      open.close();
    }
  }
}
