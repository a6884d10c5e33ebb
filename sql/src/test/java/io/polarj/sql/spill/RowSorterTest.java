package io.polarj.sql.spill;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sorting by prefixes gives the same stable order as comparing the rows. */
class RowSorterTest {
  private static final String LETTERS = "aAbáß s\t\0z9中";
  private static final String ASCII = "aAZ_ 9";
  private static final List<Collation> COLLATIONS =
      List.of(
          Collation.BINARY,
          Collation.UTF8MB4_BIN,
          Collation.UTF8MB4_GENERAL_CI,
          Collation.UTF8MB4_0900_AS_CS,
          Collation.UTF8MB4_UNICODE_CI);

  private record Field(ColumnType type, Supplier<Object> values) {}

  private static final EvalSettings SETTINGS =
      new EvalSettings() {
        @Override
        public <T> T variable(SystemVariable<T> variable) {
          throw new AssertionError("a sort reads no variables");
        }

        @Override
        public Instant statementTime() {
          return Instant.EPOCH;
        }

        @Override
        public void checkInterrupted() {}
      };

  private final Random random = new Random(1);

  @Test
  void generatedRowsSortAsTheComparatorOrdersThem() {
    for (int round = 0; round < 1000; round++) {
      List<Field> fields =
          IntStream.range(0, 1 + random.nextInt(6)).mapToObj(_ -> field()).toList();
      boolean[] descending = new boolean[fields.size()];
      for (int i = 0; i < descending.length; i++) {
        descending[i] = random.nextBoolean();
      }
      RowOrder order =
          new RowOrder(
              IntStream.range(0, fields.size()).toArray(),
              fields.stream().map(field -> ValueOrder.of(field.type())).toArray(ValueOrder[]::new),
              descending);
      List<Object[]> rows = new ArrayList<>();
      for (int count = (round % 5 == 0 ? 1024 : 0) + random.nextInt(200); count > 0; count--) {
        rows.add(
            fields.stream()
                .map(field -> random.nextInt(20) == 0 ? null : field.values().get())
                .toArray());
      }
      List<Object[]> sorted = sorted(rows, order);
      rows.sort(order);
      assertThat(Arrays.mismatch(sorted.toArray(), rows.toArray()))
          .as("first misplaced row in round %d", round)
          .isEqualTo(-1);
    }
  }

  private static List<Object[]> sorted(List<Object[]> rows, RowOrder order) {
    List<Object[]> sorted = new ArrayList<>();
    try (RowSorter sorter = new RowSorter(StatementMemory.unlimited(SETTINGS), order)) {
      rows.forEach(sorter::add);
      sorter.sorted().forEachRemaining(sorted::add);
    }
    return sorted;
  }

  private Field field() {
    int shift = random.nextInt(Long.SIZE);
    List<Object> extremes = List.of(Long.MIN_VALUE, -1L, 0L, Long.MAX_VALUE);
    int first = random.nextInt(extremes.size() - 1);
    String common = random.nextBoolean() ? text(12) : "";
    Collation collation =
        random.nextBoolean()
            ? Collation.DEFAULT
            : COLLATIONS.get(random.nextInt(COLLATIONS.size()));
    return switch (random.nextInt(16)) {
      case 0 -> new Field(MySqlTypes.BIGINT, () -> random.nextLong() >> shift);
      case 1 -> new Field(MySqlTypes.INT, () -> random.nextLong(-2, 3));
      case 2 -> new Field(MySqlTypes.UNSIGNED_BIGINT, () -> random.nextLong() >> shift);
      case 3 -> new Field(MySqlTypes.BIGINT, () -> extremes.get(first + random.nextInt(2)));
      case 4 ->
          new Field(
              MySqlTypes.decimal(10, 1),
              () ->
                  random.nextBoolean()
                      ? random.nextLong(9)
                      : (Object) BigDecimal.valueOf(random.nextInt(90), 1));
      case 5 -> new Field(MySqlTypes.INT, () -> null);
      case 6 ->
          new Field(
              MySqlTypes.decimal(30, 1),
              () -> BigDecimal.valueOf(random.nextLong() >> shift, first));
      case 7 -> new Field(MySqlTypes.DATE, () -> LocalDate.ofEpochDay(random.nextInt(shift + 1)));
      case 8, 9 -> new Field(MySqlTypes.string(30, collation), () -> common + text(2 + first));
      case 10 ->
          new Field(MySqlTypes.BIGINT, () -> (random.nextLong(3) << shift) + random.nextLong(2));
      case 11, 12 -> new Field(MySqlTypes.string(30, collation), () -> ascii(4) + text(3));
      default -> new Field(MySqlTypes.string(30, collation), () -> common + text(10));
    };
  }

  private String ascii(int length) {
    StringBuilder text = new StringBuilder();
    random.ints(length, 0, ASCII.length()).forEach(at -> text.append(ASCII.charAt(at)));
    return text.toString();
  }

  private String text(int maxLength) {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(maxLength); length > 0; length--) {
      text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return text.toString();
  }
}
