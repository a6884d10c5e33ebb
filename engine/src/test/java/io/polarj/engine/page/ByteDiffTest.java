package io.polarj.engine.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteDiffTest {
  private static final int LENGTH = 12;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 6})
  void everyPatternOfDifferencesIsSplitAtItsGaps(int minGap) {
    for (int pattern = 0; pattern < 1 << LENGTH; pattern++) {
      byte[] target = new byte[LENGTH];
      List<Integer> expected = new ArrayList<>();
      for (int at = 0; at < LENGTH; at++) {
        target[at] = (byte) (pattern >> at & 1);
        if (target[at] != 0 && !expected.isEmpty() && at - expected.getLast() < minGap) {
          expected.set(expected.size() - 1, at + 1);
        } else if (target[at] != 0) {
          expected.addAll(List.of(at, at + 1));
        }
      }
      List<Integer> bounds = new ArrayList<>();
      ByteDiff.ranges(
          new byte[LENGTH], target, 0, minGap, (from, to) -> bounds.addAll(List.of(from, to)));
      assertThat(bounds).as("pattern %s", Integer.toBinaryString(pattern)).isEqualTo(expected);
    }
  }
}
