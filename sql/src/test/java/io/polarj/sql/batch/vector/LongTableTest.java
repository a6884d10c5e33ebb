package io.polarj.sql.batch.vector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The table numbers its keys as a map does. */
@NullMarked
final class LongTableTest {
  private static final int ROWS = 5000;

  /** Among this many keys, several pairs share the 32 bits of their hashes that a slot keeps. */
  private static final int KEYS = 300_000;

  @Test
  void generatedKeysAreNumberedInTheOrderOfTheirFirstRows() {
    Random random = new Random(1);
    LongTable table = new LongTable(2, 0, _ -> {});
    Map<List<Long>, Integer> model = new HashMap<>();
    while (model.size() < KEYS) {
      long[] first = random.longs(ROWS, -1, 1).toArray();
      long[] second = random.longs(ROWS, -KEYS, KEYS).toArray();
      List<List<Long>> keys =
          IntStream.range(0, ROWS).mapToObj(row -> List.of(first[row], second[row])).toList();
      assertThat(table.find(ROWS, List.of(first, second)))
          .isEqualTo(
              keys.stream().mapToInt(key -> model.getOrDefault(key, LongTable.ABSENT)).toArray());
      assertThat(table.intern(ROWS, List.of(first, second)))
          .isEqualTo(
              keys.stream()
                  .mapToInt(key -> model.computeIfAbsent(key, _ -> model.size()))
                  .toArray());
    }
  }
}
