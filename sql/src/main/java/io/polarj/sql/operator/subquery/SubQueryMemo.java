package io.polarj.sql.operator.subquery;

import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.StatementMemory;
import java.util.LinkedHashMap;
import java.util.function.Supplier;

/**
 * The recent results of a subquery, by the values of its outer fields. The latest result is always
 * kept, and older ones as long as they fit in memory. Not thread-safe.
 */
final class SubQueryMemo {
  private static final int MAX_RESULTS = 4096;
  private static final int ENTRY_BYTES = 80;

  /** A result that holds rows, and has reserved their memory itself. */
  interface Result {
    void close();
  }

  /** An entry without reserved bytes is the only one, and is replaced by the next. */
  private record Entry(Object result, long reservedBytes) {}

  private final StatementMemory memory;
  private final Allocation allocation;
  private final LinkedHashMap<HashKey, Entry> entries = new LinkedHashMap<>(4, 0.75f, true);

  SubQueryMemo(StatementMemory memory) {
    this.memory = memory;
    this.allocation = memory.allocateBuffer();
  }

  /** The result stays valid until the next call. It may be null. */
  Object get(HashKey key, Supplier<Object> run) {
    Entry known = entries.get(key);
    if (known != null) {
      return known.result();
    }
    if (entries.size() == MAX_RESULTS
        || (entries.size() == 1 && entries.firstEntry().getValue().reservedBytes() == 0)) {
      evictOldest();
    }
    long bytesBefore = memory.usedBytes();
    long spillsBefore = memory.spills();
    Object result = run.get();
    boolean holdsRows = result instanceof Result;
    long bytes =
        ENTRY_BYTES
            + HeapSize.of(key)
            + (holdsRows ? Math.max(0, memory.usedBytes() - bytesBefore) : HeapSize.of(result));
    // A result with open files is kept alone, like one that does not fit.
    boolean spilled = holdsRows && memory.spills() != spillsBefore;
    boolean reserved = !spilled && allocation.tryGrow(bytes);
    while (!reserved && !entries.isEmpty()) {
      evictOldest();
      reserved = !spilled && allocation.tryGrow(bytes);
    }
    entries.put(key, new Entry(result, reserved ? bytes : 0));
    return result;
  }

  void clear() {
    while (!entries.isEmpty()) {
      evictOldest();
    }
  }

  private void evictOldest() {
    Entry oldest = entries.pollFirstEntry().getValue();
    allocation.add(-oldest.reservedBytes());
    if (oldest.result() instanceof Result rows) {
      rows.close();
    }
  }
}
