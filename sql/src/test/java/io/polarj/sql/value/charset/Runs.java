package io.polarj.sql.value.charset;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds the runs of a {@code CodePointMap} from entries in ascending order. */
final class Runs {
  private final List<int[]> runs = new ArrayList<>();
  private int[] previous;
  private int end;

  void addCaseMapping(int codePoint, int unchanged, int mapped) {
    if (mapped != unchanged && mapped != '?' && mapped != 0) {
      add(codePoint, mapped);
    }
  }

  void add(int key, int... numbers) {
    int step = previous != null && key == end ? step(numbers) : -1;
    if ((step == 0 || step == 1) && (runs.getLast()[1] == 1 || runs.getLast()[2] == step)) {
      runs.getLast()[1]++;
      runs.getLast()[2] = step;
    } else {
      runs.add(IntStream.concat(IntStream.of(key - end, 1, 0), IntStream.of(numbers)).toArray());
    }
    previous = numbers;
    end = key + 1;
  }

  private int step(int[] numbers) {
    int differing = Arrays.mismatch(previous, numbers);
    if (differing < 0) {
      return 0;
    }
    return previous.length == numbers.length && differing == numbers.length - 1
        ? numbers[differing] - previous[differing]
        : -1;
  }

  String section(String name) {
    return section(name, runs);
  }

  static String section(String name, List<int[]> lines) {
    return lines.stream()
        .map(run ->
            IntStream.of(run)
                .mapToObj(Integer::toHexString)
                .collect(Collectors.joining(" ", "", "\n")))
        .collect(Collectors.joining("", "[" + name + "]\n", ""));
  }
}
