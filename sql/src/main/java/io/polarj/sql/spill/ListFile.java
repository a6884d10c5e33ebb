package io.polarj.sql.spill;

import io.polarj.platform.spill.SpillFile;
import io.polarj.platform.spill.SpillReader;
import io.polarj.sql.memory.Allocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The elements of a {@link SpillList} on disk. A few readers and a small cache serve callers that
 * move through the list at several places, as the edges of window frames do.
 */
final class ListFile<T> implements StatementMemory.Resource {
  private static final int MAX_READERS = 4;
  private static final int CACHE_SLOTS = 16;
  private static final int MAX_CACHED_BYTES = 1 << 10;

  private record Cached<T>(int index, T value) {}

  private final StatementMemory memory;
  private final Allocation buffers;
  private final ValueFormat<T> format;
  private final SpillFile file;
  private final LongArray positions;
  private final List<Cached<T>> cache = new ArrayList<>(Collections.nCopies(CACHE_SLOTS, null));

  /** The most recently used reader is last. */
  private final List<SpillReader> readers = new ArrayList<>();

  ListFile(StatementMemory memory, Class<T> type) {
    this.memory = memory;
    this.buffers = memory.allocateBuffer();
    this.format = new ValueFormat<>(type);
    this.positions = new LongArray(memory);
    buffers.add(SpillFile.BUFFER_BYTES);
    this.file = memory.beginSpill(this).newFile();
  }

  void append(int index, T value) {
    positions.set(index, file.size());
    format.write(value, file);
  }

  T get(int index) {
    Cached<T> cached = cache.get(index % CACHE_SLOTS);
    if (cached != null && cached.index() == index) {
      return cached.value();
    }
    long position = positions.get(index);
    SpillReader reader = readerAt(position);
    T value = format.read(reader);
    if (reader.position() - position <= MAX_CACHED_BYTES) {
      cache.set(index % CACHE_SLOTS, new Cached<>(index, value));
    }
    return value;
  }

  private SpillReader readerAt(long position) {
    int near = readers.size() - 1;
    while (near >= 0 && !readers.get(near).isNear(position)) {
      near--;
    }
    if (near < 0 && readers.size() < MAX_READERS) {
      buffers.add(SpillFile.BUFFER_BYTES);
      readers.add(file.reader());
    } else {
      readers.add(readers.remove(Math.max(0, near)));
    }
    readers.getLast().seek(position);
    return readers.getLast();
  }

  @Override
  public void close() {
    memory.unregister(this);
    buffers.close();
    try (positions) {
      file.close();
    }
  }
}
