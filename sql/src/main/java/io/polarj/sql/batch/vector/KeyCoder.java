package io.polarj.sql.batch.vector;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.KeyTable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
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

  /** By position in a shared dictionary, the number plus one, or 0 if it has not been looked up. */
  private final Map<Form.Dictionary, int[]> remembered = new HashMap<>(0);

  /** {@code form} is null if the values are numbered in the empty table {@code values}. */
  public KeyCoder(ValueOrder order, @Nullable Form form, KeyTable values) {
    this.order = order;
    this.form = form;
    this.values = values;
  }

  /** For the equality of GROUP BY and DISTINCT. */
  public static KeyCoder of(ColumnType type, KeyTable values) {
    boolean numbered =
        type.kind() == TypeKind.FLOAT
            || (type.kind() == TypeKind.DECIMAL && type.length() > MAX_LONG_DIGITS);
    return new KeyCoder(ValueOrder.of(type), numbered ? null : Form.ofColumn(type), values);
  }

  /** Whether any thread may call {@link Prepared#find}. */
  public boolean inMemory() {
    return values.inMemory();
  }

  /** Does the part of the work that any thread can do. The result's size goes to {@code bytes}. */
  public Prepared prepare(Vector vector, LongConsumer bytes) {
    if (form == null) {
      Groups distinct = Groups.of(vector.size(), List.of(vector));
      @Nullable Object[] keys = keys(vector.take(distinct.firstRows()));
      bytes.accept(HeapSize.of(keys) + (long) Integer.BYTES * vector.size());
      return new Prepared(
          vector, numberOfKey -> numbered(keys, numberOfKey, distinct.ids()), new BitSet(0));
    }
    BitSet formless = new BitSet(0);
    long[] own = vector.form().equals(form) ? vector.numbers() : converted(vector, formless);
    long[] numbers = form == Form.Plain.DOUBLE ? withoutNegativeZero(own) : own;
    return new Prepared(vector, _ -> numbers, formless);
  }

  /**
   * Like {@link #prepare}, if a single thread does all interning and searching. Each entry of a
   * shared dictionary then gets its key once for all batches, as far as {@code memory} allows.
   */
  public Prepared prepareRemembering(Vector vector, LongConsumer bytes, Allocation memory) {
    return form == null
            && vector.form() instanceof Form.Dictionary entries
            && entries.sharedEntries() > 0
        ? new Prepared(
            vector,
            numberOfKey -> numberedOnce(vector, entries, numberOfKey, memory),
            new BitSet(0))
        : prepare(vector, bytes);
  }

  private long[] numberedOnce(
      Vector vector,
      Form.Dictionary entries,
      ToLongFunction<Object> numberOfKey,
      Allocation memory) {
    int size = entries.sharedEntries();
    int[] known =
        remembered.computeIfAbsent(
            entries, _ -> new int[memory.tryGrow((long) Integer.BYTES * size) ? size : 0]);
    long[] numbers = vector.numbers().clone();
    for (int row = 0; row < numbers.length; row++) {
      if (numbers[row] != Vector.NULL) {
        int position = (int) numbers[row];
        numbers[row] = position < known.length ? known[position] - 1 : UNKNOWN;
        if (numbers[row] == UNKNOWN) {
          numbers[row] = numberOfKey.applyAsLong(order.key(entries.box(position)));
          if (position < known.length) {
            known[position] = (int) numbers[row] + 1;
          }
        }
      }
    }
    return numbers;
  }

  private @Nullable Object[] keys(Vector vector) {
    @Nullable Object[] keys = vector.boxed();
    Arrays.setAll(keys, i -> order.key(keys[i]));
    return keys;
  }

  private long[] converted(Vector vector, BitSet formless) {
    @Nullable Object[] keys = keys(vector);
    Vector all = Vectors.of(keys);
    if (all.form().equals(form)) {
      return all.numbers();
    }
    long[] numbers = new long[keys.length];
    for (int row = 0; row < keys.length; row++) {
      Vector one = Vectors.repeated(keys[row], 1);
      formless.set(row, keys[row] != null && !one.form().equals(form));
      numbers[row] = formless.get(row) ? Vector.NULL : one.numbers()[0];
    }
    return numbers;
  }

  private static long[] numbered(
      @Nullable Object[] keys, ToLongFunction<Object> numberOfKey, int[] keyOfRow) {
    long[] numbers = new long[keys.length];
    for (int i = 0; i < keys.length; i++) {
      Object key = keys[i];
      numbers[i] = key == null ? Vector.NULL : numberOfKey.applyAsLong(key);
    }
    return Vector.integers(numbers).take(keyOfRow).numbers();
  }

  private static long[] withoutNegativeZero(long[] doubles) {
    long[] bits = doubles.clone();
    Arrays.setAll(bits, row -> bits[row] == Long.MIN_VALUE ? 0 : bits[row]);
    return bits;
  }

  /** A vector whose keys have been computed. NULL stays NULL. */
  public final class Prepared {
    private final Vector vector;
    private final Function<ToLongFunction<Object>, long[]> numbers;

    /** The rows whose values have no number in the coder's form. They appear as NULL. */
    private final BitSet formless;

    private Prepared(
        Vector vector, Function<ToLongFunction<Object>, long[]> numbers, BitSet formless) {
      this.vector = vector;
      this.numbers = numbers;
      this.formless = formless;
    }

    /** Whether every value has a number, as {@link #intern} requires. */
    public boolean isComplete() {
      return formless.isEmpty();
    }

    /** One thread at a time. */
    public long[] intern() {
      return numbers.apply(values::intern);
    }

    /** Unknown values equal no known one. See also {@link #markFormless}. */
    public long[] find() {
      return numbers.apply(key -> Math.max(UNKNOWN, values.find(key)));
    }

    /** Corrects the results of a search for the rows whose values have no number. */
    public void markFormless(int[] found) {
      formless.stream().forEach(row -> found[row] = LongTable.ABSENT);
    }

    /** The key of a row, as the row operators compute it. */
    public @Nullable Object key(int row) {
      return order.key(vector.get(row));
    }
  }
}
