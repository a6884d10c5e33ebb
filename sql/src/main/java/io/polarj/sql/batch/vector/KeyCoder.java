package io.polarj.sql.batch.vector;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.KeyTable;
import io.polarj.sql.spill.StatementMemory;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns a field's values into numbers that are equal exactly when the values are, in all batches.
 * Values without a primitive form are numbered by their {@link ValueOrder#key}.
 */
@NullMarked
public final class KeyCoder {
  /** The number of a value that {@link Prepared#find} does not know. */
  private static final long UNKNOWN = -1;

  private static final int MAX_LONG_DIGITS = 18;

  private final ValueOrder order;
  private final @Nullable Form form;
  private final KeyTable values;

  /** {@code form} is null if the values are numbered in a table. */
  public KeyCoder(ValueOrder order, @Nullable Form form, StatementMemory memory) {
    this.order = order;
    this.form = form;
    this.values = new KeyTable(memory);
  }

  /** For the equality of GROUP BY and DISTINCT. */
  public static KeyCoder of(ColumnType type, StatementMemory memory) {
    boolean numbered =
        type.kind() == TypeKind.FLOAT
            || (type.kind() == TypeKind.DECIMAL && type.length() > MAX_LONG_DIGITS);
    return new KeyCoder(ValueOrder.of(type), numbered ? null : Form.ofColumn(type), memory);
  }

  /** Does the part of the work that any thread can do. */
  public Prepared prepare(Vector vector, Allocation memory) {
    if (form == null) {
      Groups distinct = Groups.of(vector.size(), List.of(vector));
      @Nullable Object[] keys = keys(vector.take(distinct.firstRows()));
      Abandoned.unlessReserved(memory, HeapSize.of(keys) + (long) Integer.BYTES * vector.size());
      return new Prepared(vector, distinct.ids(), keys);
    }
    Vector canonical = vector.form().equals(form) ? vector : Vectors.of(keys(vector));
    if (!canonical.form().equals(form) && !canonical.isAllNull()) {
      throw new Abandoned("a key has no 64-bit form");
    }
    return new Prepared(
        form == Form.Plain.DOUBLE ? withoutNegativeZero(canonical) : canonical,
        new int[0],
        new Object[0]);
  }

  private @Nullable Object[] keys(Vector vector) {
    @Nullable Object[] keys = vector.boxed();
    Arrays.setAll(keys, i -> order.key(keys[i]));
    return keys;
  }

  private static Vector withoutNegativeZero(Vector doubles) {
    long[] bits = doubles.numbers().clone();
    Arrays.setAll(bits, row -> bits[row] == Long.MIN_VALUE ? 0 : bits[row]);
    return new Vector(bits, doubles.form());
  }

  /** A vector whose keys have been computed. NULL stays NULL. */
  public final class Prepared {
    private final Vector vector;
    private final int[] keyOfRow;
    private final @Nullable Object[] keys;

    private Prepared(Vector vector, int[] keyOfRow, @Nullable Object[] keys) {
      this.vector = vector;
      this.keyOfRow = keyOfRow;
      this.keys = keys;
    }

    /** One thread at a time. */
    public long[] intern() {
      return numbers(values::intern);
    }

    /** Any thread, once nothing is interned any more. Unknown values equal no known one. */
    public long[] find() {
      return numbers(key -> Math.max(UNKNOWN, values.find(key)));
    }

    private long[] numbers(ToLongFunction<Object> numberOfKey) {
      if (form != null) {
        return vector.numbers();
      }
      long[] numbers = new long[keys.length];
      for (int i = 0; i < keys.length; i++) {
        Object key = keys[i];
        numbers[i] = key == null ? Vector.NULL : numberOfKey.applyAsLong(key);
      }
      return Vector.integers(numbers).take(keyOfRow).numbers();
    }
  }
}
