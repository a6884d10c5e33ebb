package io.polarj.sql.plan.partition;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Partitioning.Kind;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.ValueText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/** One level of a partitioning: from a row to the number of its partition. Immutable. */
public final class PartitionFunction {
  public static final int NONE = -1;

  private record Entry(byte[] key, int partition) {}

  private final Method method;
  private final int count;
  private final PartitionKeys keys;

  /** Ascending: the bounds of RANGE other than MAXVALUE, or the values of LIST. */
  private final byte[][] values;

  /** The partition of each of those. */
  private final int[] owners;

  PartitionFunction(TableDef table, Method method, List<Partition> partitions, BindInputs session) {
    this.method = method;
    count = partitions.size();
    keys = new PartitionKeys(table, method, session);
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      for (Partitioning.Value value : partitions.get(i).values()) {
        if (value.key() != null) {
          entries.add(new Entry(HexFormat.of().parseHex(value.key()), i));
        }
      }
    }
    entries.sort(Comparator.comparing(Entry::key, Arrays::compareUnsigned));
    values = entries.stream().map(Entry::key).toArray(byte[][]::new);
    owners = entries.stream().mapToInt(Entry::partition).toArray();
  }

  public List<Integer> columns() {
    return keys.columns();
  }

  Method method() {
    return method;
  }

  PartitionKeys keys() {
    return keys;
  }

  int count() {
    return count;
  }

  /** The row's partition, or {@link #NONE}. */
  int partitionOf(Object[] row, EvalContext context) {
    return partitionOf(keys.values(row, context));
  }

  int partitionOf(Object[] parts) {
    return switch (method.kind()) {
      case RANGE -> {
        int partition = valuesUpTo(keys.key(parts), true);
        yield partition < count ? partition : NONE;
      }
      case LIST -> {
        int found = Arrays.binarySearch(values, keys.key(parts), Arrays::compareUnsigned);
        yield found < 0 ? NONE : owners[found];
      }
      case HASH -> bucket(parts[0] == null ? Long.MIN_VALUE : (Long) parts[0]);
      case KEY -> {
        KeyHash hash = new KeyHash(method.legacyHash());
        for (int i = 0; i < parts.length; i++) {
          hash.add(keys.parts().get(i).type(), parts[i]);
        }
        yield bucket(hash.value());
      }
    };
  }

  private int bucket(long hash) {
    if (!method.linear()) {
      return (int) Math.abs(hash % count);
    }
    int mask = Integer.highestOneBit(2 * count - 1) - 1;
    int partition = (int) (hash & mask);
    return partition < count ? partition : partition & (mask >> 1);
  }

  private int valuesUpTo(byte[] key, boolean inclusive) {
    int found = Arrays.binarySearch(values, key, Arrays::compareUnsigned);
    return found < 0 ? -found - 1 : inclusive ? found + 1 : found;
  }

  /** For RANGE and LIST: adds the partitions that hold values of the range. */
  void addOverlapping(KeyRange range, BitSet partitions) {
    KeyBounds bounds = keys.bounds(range);
    if (bounds.empty()) {
      return;
    }
    boolean ranges = method.kind() == Kind.RANGE;
    int first = bounds.low() == null ? 0 : valuesUpTo(bounds.low(), ranges);
    int end = bounds.high() == null ? values.length : valuesUpTo(bounds.high(), false);
    if (ranges) {
      partitions.set(first, Math.min(count, end + 1));
    } else {
      IntStream.range(first, end).forEach(value -> partitions.set(owners[value]));
    }
  }

  /** The row's value as error 1526 names it. */
  String describe(Object[] row, EvalContext context) {
    if (method.expression() == null) {
      return "from column_list";
    }
    Object value = keys.values(row, context)[0];
    return value == null ? "NULL" : ValueText.of(value, keys.parts().getFirst().type());
  }
}
