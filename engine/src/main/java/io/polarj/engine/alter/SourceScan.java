package io.polarj.engine.alter;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.table.BuildTarget;
import io.polarj.engine.table.TableGroup;
import io.polarj.engine.trx.EngineTransaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns the rows of a scan into records, on all of a build's threads. It works in waves over the
 * next parts of the scan. What must see the rows in order runs on the statement's thread: a copy's
 * conversion, and the appends to its clustered tree. Used once.
 */
@NullMarked
final class SourceScan {
  /** A copy buffers this much of each part. An ordinary part fits. */
  private static final long BUFFER_BYTES = SortSpace.MIN_BYTES_PER_THREAD;

  /** Every thread could hold such a row, so one thread continues alone. */
  private static final long LONG_ROW_BYTES = 1 << 20;

  private record Encoded(byte[] key, byte[] value) {}

  private final BuildTarget target;
  private final TreeLoader firstTree;
  private final SortedRecords unordered;
  private final BuildThreads threads;
  private final BuildProgress progress;
  private final long[] targetRows;
  private final boolean appendsRows;
  private final List<Part> parts = new ArrayList<>();
  private final List<Encoded> unappended = new ArrayList<>();
  private volatile boolean longRows;
  private long rows;
  private long bytes;
  private byte @Nullable [] lastKey;

  /** The position of the source that is being divided into parts. */
  private int source;

  /** What is left of that source, once it has been opened. */
  private @Nullable RowCursor undivided;

  /** An interrupted attempt has appended the rows up to this key of the copy. */
  private byte @Nullable [] alreadyAppended;

  /** It adds the rows of each target to {@code targetRows}. */
  SourceScan(
      BuildTarget target,
      TreeLoader firstTree,
      SortedRecords unordered,
      BuildThreads threads,
      BuildProgress progress,
      long[] targetRows) {
    this.target = target;
    this.firstTree = firstTree;
    this.unordered = unordered;
    this.threads = threads;
    this.progress = progress;
    this.targetRows = targetRows;
    appendsRows = target.appendsRows();
  }

  /** For a scan that continues a copy. */
  void skipAppendsUpTo(byte @Nullable [] key) {
    alreadyAppended = key;
  }

  /**
   * Reads the rows above a source key, or all if that is null. Stops early once it has read so many
   * rows and bytes, and returns the source key of its last row. Returns null at the end.
   */
  byte @Nullable [] run(
      EngineTransaction reader, byte @Nullable [] aboveKey, long minRows, long minBytes) {
    int maxWidth = threads.count() * (target.copies() ? 1 : 4);
    TableGroup sources = target.sources();
    try {
      if (aboveKey != null) {
        source = sources.position(aboveKey);
        undivided = target.scan(reader, source, sources.ownKey(aboveKey));
      }
      for (int width = 1; ; width = longRows ? 1 : Math.min(2 * width, maxWidth)) {
        boolean enough = rows >= minRows && bytes >= minBytes && alreadyAppended == null;
        while (source < sources.size() && !enough && parts.size() < width) {
          parts.add(nextPart(reader));
        }
        if (parts.isEmpty()) {
          appendRows();
          return source < sources.size() ? lastKey : null;
        }
        wave(List.copyOf(parts.subList(0, Math.min(width, parts.size()))));
      }
    } finally {
      parts.forEach(part -> part.cursor.close());
      if (undivided != null) {
        undivided.close();
      }
    }
  }

  private Part nextPart(EngineTransaction reader) {
    if (undivided == null) {
      undivided = target.scan(reader, source, null);
    }
    Supplier<RowCursor> part = undivided.splitOff();
    if (part != null) {
      return new Part(source, part.get());
    }
    Part last = new Part(source++, undivided);
    undivided = null;
    return last;
  }

  private void wave(List<Part> wave) {
    threads.forEach(wave, Part::read, this::appendRows);
    // The rows of a later part must wait until an unfinished one has ended.
    int finished = (int) wave.stream().takeWhile(part -> part.finished).count();
    if (target.copies()) {
      List<Part> ready = wave.subList(0, Math.min(finished + 1, wave.size()));
      ready.forEach(Part::convert);
      threads.forEach(ready, Part::encode);
      for (Part part : ready) {
        unappended.addAll(part.clustered);
        part.clustered.clear();
      }
    }
    for (Part part : wave.subList(0, finished)) {
      rows += part.count;
      targetRows[0] += target.copies() ? 0 : part.count;
      bytes += part.readBytes;
      lastKey = part.lastKey != null ? part.lastKey : lastKey;
      parts.removeFirst().cursor.close();
    }
  }

  private void appendRows() {
    for (Encoded row : unappended) {
      if (alreadyAppended != null && Arrays.compareUnsigned(row.key, alreadyAppended) <= 0) {
        continue;
      }
      alreadyAppended = null;
      if (!firstTree.append(row.key, row.value)) {
        unordered.collect(sink -> sink.accept(0, row.key, row.value));
      }
      progress.check();
    }
    unappended.clear();
  }

  /** A key range of the scan. One thread at a time works on it. */
  private final class Part {
    final int source;
    final RowCursor cursor;
    final List<BuildTarget.Values> buffer = new ArrayList<>();
    final List<Encoded> clustered = new ArrayList<>();
    long bufferedBytes;
    long count;
    long readBytes;
    byte @Nullable [] lastKey;
    boolean finished;

    Part(int source, RowCursor cursor) {
      this.source = source;
      this.cursor = cursor;
    }

    void read() {
      unordered.collect(sink -> {
        while (!finished && bufferedBytes < BUFFER_BYTES) {
          Row row = cursor.next();
          finished = row == null;
          if (row != null) {
            take(row, sink);
          }
        }
      });
    }

    private void take(Row row, BuildTarget.Sink sink) {
      if (row.heapBytes() > LONG_ROW_BYTES) {
        longRows = true;
      }
      if (target.copies()) {
        buffer.add(target.decode(row));
        bufferedBytes += row.heapBytes();
      } else {
        target.records(row, sink);
      }
      count++;
      readBytes += row.heapBytes();
      lastKey = target.sourceKey(source, row);
      progress.step();
    }

    void convert() {
      buffer.replaceAll(values -> {
        progress.check();
        BuildTarget.Values converted = target.convert(values);
        targetRows[converted.target()]++;
        return converted;
      });
    }

    void encode() {
      unordered.collect(sorted -> {
        BuildTarget.Sink sink =
            (tree, key, value) -> {
              if (tree == 0 && appendsRows) {
                clustered.add(new Encoded(key, value));
              } else {
                sorted.accept(tree, key, value);
              }
            };
        buffer.forEach(values -> target.records(values, sink));
      });
      buffer.clear();
      bufferedBytes = 0;
    }
  }
}
