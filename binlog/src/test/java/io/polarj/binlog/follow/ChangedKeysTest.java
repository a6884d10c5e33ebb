package io.polarj.binlog.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.polarj.engine.api.ObjectName;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChangedKeysTest {
  private static final int MAX_RANGES = 20;

  @Test
  void rangesStayWithinTheLimitAndNeverLoseAKey() {
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      ChangedKeys changed = new ChangedKeys(MAX_RANGES);
      Map<ObjectName, RangeSet<BigInteger>> expected = new HashMap<>();
      for (int step = 0; step < 100; step++) {
        ObjectName table = new ObjectName("d", "t" + random.nextInt(1 + 2 * seed));
        BigInteger key = BigInteger.valueOf(random.nextLong() >> random.nextInt(Long.SIZE));
        changed.add(table, key);
        expected.computeIfAbsent(table, _ -> TreeRangeSet.create()).add(Range.singleton(key));
        Map<ObjectName, RangeSet<BigInteger>> actual = ranges(changed);
        for (ObjectName each : expected.keySet()) {
          assertThat(actual.get(each).enclosesAll(expected.get(each))).as("seed %d", seed).isTrue();
        }
        expected = actual;
      }
    }
  }

  private static Map<ObjectName, RangeSet<BigInteger>> ranges(ChangedKeys changed) {
    Map<ObjectName, RangeSet<BigInteger>> ranges = new HashMap<>();
    List<BigInteger> firstKeys = new ArrayList<>();
    changed.forEach((table, first, last) -> {
      ranges
          .computeIfAbsent(table, _ -> TreeRangeSet.create())
          .add(first == null ? Range.all() : Range.closedOpen(first, last.add(BigInteger.ONE)));
      firstKeys.add(first);
    });
    assertThat(firstKeys.stream().filter(Objects::nonNull)).hasSizeLessThanOrEqualTo(MAX_RANGES);
    return ranges;
  }
}
