package io.polarj.binlog.follow;

import io.polarj.engine.api.ObjectName;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A superset of the changed integer keys of each table, in bounded memory. At the limit, the table
 * with the most entries keeps wider ranges of keys. No key ever leaves the set. Not thread-safe.
 */
final class ChangedKeys {
  /** Receives the keys from {@code first} to {@code last}. Both are null for a whole table. */
  interface RangeConsumer {
    void accept(ObjectName table, BigInteger first, BigInteger last);
  }

  /** Keys without their lowest {@code shift} bits. */
  private static final class Prefixes {
    Set<BigInteger> values = new HashSet<>();
    int shift;
  }

  private final int maxRanges;
  private final Set<ObjectName> wholeTables = new HashSet<>();
  private final Map<ObjectName, Prefixes> tables = new HashMap<>();
  private int ranges;

  ChangedKeys(int maxRanges) {
    this.maxRanges = maxRanges;
  }

  void addTable(ObjectName table) {
    wholeTables.add(table);
    Prefixes removed = tables.remove(table);
    ranges -= removed == null ? 0 : removed.values.size();
  }

  void add(ObjectName table, BigInteger key) {
    if (!wholeTables.contains(table)) {
      Prefixes prefixes = tables.computeIfAbsent(table, _ -> new Prefixes());
      ranges += prefixes.values.add(key.shiftRight(prefixes.shift)) ? 1 : 0;
      while (ranges > maxRanges) {
        widenLargest();
      }
    }
  }

  private void widenLargest() {
    Map.Entry<ObjectName, Prefixes> largest =
        Collections.max(
            tables.entrySet(), Comparator.comparingInt(each -> each.getValue().values.size()));
    Prefixes prefixes = largest.getValue();
    if (++prefixes.shift == Long.SIZE) {
      addTable(largest.getKey());
    } else {
      ranges -= prefixes.values.size();
      prefixes.values =
          prefixes.values.stream()
              .map(value -> value.shiftRight(1))
              .collect(Collectors.toCollection(HashSet::new));
      ranges += prefixes.values.size();
    }
  }

  void forEach(RangeConsumer action) {
    wholeTables.forEach(table -> action.accept(table, null, null));
    tables.forEach((table, prefixes) -> {
      for (BigInteger value : prefixes.values) {
        BigInteger end = value.add(BigInteger.ONE).shiftLeft(prefixes.shift);
        action.accept(table, value.shiftLeft(prefixes.shift), end.subtract(BigInteger.ONE));
      }
    });
  }
}
