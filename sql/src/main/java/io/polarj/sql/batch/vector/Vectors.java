package io.polarj.sql.batch.vector;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds vectors from values and from other vectors. */
@NullMarked
public final class Vectors {
  private Vectors() {}

  /** Uses a primitive form if all values have the same, and a dictionary otherwise. */
  public static Vector of(@Nullable Object[] values) {
    long[] numbers = new long[values.length];
    Form common = null;
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      if (value == null) {
        numbers[i] = Vector.NULL;
        continue;
      }
      Form form = formOf(value);
      if (form == null || (common != null && !form.equals(common))) {
        return withDictionary(values);
      }
      common = form;
      numbers[i] = number(value);
      if (numbers[i] == Vector.NULL) {
        return withDictionary(values);
      }
    }
    return new Vector(numbers, common == null ? Form.Plain.INTEGER : common);
  }

  private static @Nullable Form formOf(Object value) {
    return switch (value) {
      case Long _ -> Form.Plain.INTEGER;
      case Float _ -> Form.Plain.FLOAT;
      case Double _ -> Form.Plain.DOUBLE;
      case LocalDate _ -> Form.Plain.DATE;
      case LocalDateTime time when time.get(ChronoField.NANO_OF_SECOND) % 1000 == 0 ->
          Form.Plain.DATETIME;
      case BigDecimal number when number.scale() >= 0 && number.precision() <= 18 ->
          new Form.Decimal(number.scale(), number.scale());
      default -> null;
    };
  }

  private static long number(Object value) {
    return switch (value) {
      case Long number -> number;
      case BigDecimal number -> number.scaleByPowerOfTen(number.scale()).longValue();
      case LocalDate date -> date.toEpochDay();
      case LocalDateTime time ->
          time.toEpochSecond(ZoneOffset.UTC) * Form.MICROS_PER_SECOND
              + time.get(ChronoField.MICRO_OF_SECOND);
      default -> Double.doubleToRawLongBits(((Number) value).doubleValue());
    };
  }

  /** Identical strings share an entry, so that later steps handle each only once. */
  private static Vector withDictionary(@Nullable Object[] values) {
    Vector vector = ofEntries(values);
    Map<String, Integer> first = new HashMap<>();
    for (int i = 0; i < values.length; i++) {
      if (values[i] instanceof String text) {
        Integer earlier = first.putIfAbsent(text, i);
        vector.numbers()[i] = earlier == null ? i : earlier;
      }
    }
    return vector;
  }

  /** A row for each entry of a new dictionary. */
  static Vector ofEntries(@Nullable Object[] entries) {
    long[] positions = new long[entries.length];
    Arrays.setAll(positions, i -> entries[i] == null ? Vector.NULL : i);
    return new Vector(
        positions, new Form.Dictionary(at -> Objects.requireNonNull(entries[(int) at])));
  }

  public static Vector repeated(@Nullable Object value, int rows) {
    Vector one = of(new @Nullable Object[] {value});
    long[] numbers = new long[rows];
    Arrays.fill(numbers, one.numbers()[0]);
    return new Vector(numbers, one.form());
  }

  public static Vector concat(List<Vector> vectors) {
    if (vectors.size() == 1) {
      return vectors.getFirst();
    }
    List<Form> forms =
        vectors.stream().filter(v -> !v.isAllNull()).map(Vector::form).distinct().limit(2).toList();
    long[] numbers = new long[vectors.stream().mapToInt(Vector::size).sum()];
    if (forms.size() > 1) {
      return new Vector(numbers, mergedDictionary(vectors, numbers));
    }
    int at = 0;
    for (Vector vector : vectors) {
      System.arraycopy(vector.numbers(), 0, numbers, at, vector.size());
      at += vector.size();
    }
    return new Vector(numbers, forms.isEmpty() ? Form.Plain.INTEGER : forms.getFirst());
  }

  /** Fills in the rows' positions in a dictionary of the values of all vectors. */
  private static Form mergedDictionary(List<Vector> vectors, long[] positions) {
    List<@Nullable Object> entries = new ArrayList<>();
    int at = 0;
    for (Vector vector : vectors) {
      Groups distinct = Groups.of(vector.size(), List.of(vector));
      for (int row = 0; row < vector.size(); row++) {
        boolean isNull = vector.numbers()[row] == Vector.NULL;
        positions[at++] = isNull ? Vector.NULL : (long) entries.size() + distinct.ids()[row];
      }
      Collections.addAll(entries, vector.take(distinct.firstRows()).boxed());
    }
    return new Form.Dictionary(position -> Objects.requireNonNull(entries.get((int) position)));
  }
}
