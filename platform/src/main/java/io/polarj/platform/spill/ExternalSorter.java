package io.polarj.platform.spill;

import java.util.Arrays;
import java.util.Iterator;

/**
 * Sorts key-value records by the unsigned bytes of their keys, stably and within a memory limit.
 * Input that fits in memory needs no file. One thread at a time.
 */
public final class ExternalSorter implements AutoCloseable {
  /** A record. The arrays belong to the caller. */
  public static final class Entry {
    private final byte[] key;
    private final byte[] value;

    Entry(byte[] key, byte[] value) {
      this.key = key;
      this.value = value;
    }

    public byte[] key() {
      return key;
    }

    public byte[] value() {
      return value;
    }
  }

  private static final RecordFormat<Entry> FORMAT =
      new RecordFormat<>() {
        @Override
        public void write(Entry entry, SpillFile file) {
          file.writeBytes(entry.key);
          file.writeBytes(entry.value);
        }

        @Override
        public Entry read(SpillReader reader) {
          return new Entry(reader.readBytes(), reader.readBytes());
        }
      };

  private final long memoryBytes;
  private final SortedRuns<Entry> runs;
  private SortBuffer buffer = new SortBuffer();
  private boolean spilled;
  private long count;

  /** {@code checkCancelled} runs for each record written to disk, and throws to abort the sort. */
  public ExternalSorter(SpillSpace space, long memoryBytes, Runnable checkCancelled) {
    this.memoryBytes = memoryBytes;
    this.runs =
        new SortedRuns<>(
            space, FORMAT, (a, b) -> Arrays.compareUnsigned(a.key, b.key), checkCancelled);
  }

  /** Copies the record. */
  public void add(byte[] key, byte[] value) {
    buffer.add(key, value);
    count++;
    if (buffer.sizeBytes() >= memoryBytes || buffer.isFull()) {
      spill();
    }
  }

  public long count() {
    return count;
  }

  /** Ends the input and returns the records in order. Call it once. */
  public Iterator<Entry> sorted() {
    if (spilled) {
      spill();
    }
    SortBuffer last = buffer;
    buffer = null;
    return spilled ? runs.merge(memoryBytes) : last.sorted();
  }

  private void spill() {
    runs.addRun(buffer.sorted());
    buffer = new SortBuffer();
    spilled = true;
  }

  @Override
  public void close() {
    buffer = null;
    runs.close();
  }
}
