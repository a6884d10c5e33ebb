package io.polarj.engine.table;

import io.polarj.engine.api.ReadMode;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.KeyBounds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A random sample of a table's rows, of which it holds only the keys. It reads the latest versions,
 * committed or not, and so does not hold purge back. Not thread-safe.
 */
@NullMarked
public final class VectorSample {
  private static final long MAX_KEY_BYTES = 32 << 20;
  private static final int KEY_OVERHEAD_BYTES = 24;

  private final TableData table;
  private final List<byte[]> keys = new ArrayList<>();
  private long rows;

  /** Reads the whole table. {@code step} runs for each row. */
  public VectorSample(TableData table, int maxRows, Runnable step) {
    this.table = table;
    Random random = new Random(table.id());
    int headBytes = table.prefixBytes(ReadMode.SNAPSHOT.deferringLongValues());
    IndexCursor cursor = table.clustered().tree().scanPrefixes(KeyBounds.ALL, false, headBytes);
    for (long bytes = 0; cursor.next(); step.run()) {
      if (Version.deleted(Version.checked(cursor.value()))) {
        continue;
      }
      long slot = random.nextLong(++rows);
      if (keys.size() < maxRows && bytes < MAX_KEY_BYTES) {
        keys.add(cursor.key());
        bytes += KEY_OVERHEAD_BYTES + keys.getLast().length;
      } else if (slot < keys.size()) {
        keys.set((int) slot, cursor.key());
      }
    }
    Collections.shuffle(keys, random);
  }

  /** The number of rows in the table. */
  public long rows() {
    return rows;
  }

  /** Reads a column of up to this many sampled rows. It omits NULL, and rows that are gone. */
  public Stream<byte[]> values(int column, int maxRows) {
    return keys.stream()
        .limit(maxRows)
        .map(table.clustered().tree()::get)
        .filter(Objects::nonNull)
        .map(version -> table.rows().row(version, Version.HEADER).getBytes(column))
        .filter(Objects::nonNull);
  }
}
