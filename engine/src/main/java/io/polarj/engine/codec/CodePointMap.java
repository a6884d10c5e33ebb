package io.polarj.engine.codec;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * An immutable map from code points to short lists of numbers, held as runs of consecutive code
 * points. A run is {@code {gap, count, step, numbers...}}: it starts {@code gap} code points after
 * the previous run, and its last number grows by {@code step} with each code point. Thread-safe.
 */
final class CodePointMap {
  private static final int HEADER = 3;
  private static final int PAGE_SIZE = 256;

  /** The final field makes a page safe to publish without a lock. */
  private static final class Page {
    private final int[][] entries;

    Page(int[][] entries) {
      this.entries = entries;
    }
  }

  private final List<int[]> runs;
  private final int[] starts;
  private final IntFunction<int[]> fallback;
  private final Page[] pages = new Page[(Character.MAX_VALUE + 1) / PAGE_SIZE];

  CodePointMap(List<int[]> runs) {
    this(runs, _ -> null);
  }

  /** {@code fallback} supplies the entries that the runs lack. */
  CodePointMap(List<int[]> runs, IntFunction<int[]> fallback) {
    this.fallback = fallback;
    this.runs = runs;
    this.starts = new int[runs.size()];
    int end = 0;
    for (int i = 0; i < starts.length; i++) {
      starts[i] = end + runs.get(i)[0];
      end = starts[i] + runs.get(i)[1];
    }
  }

  /** Returns the numbers, which the caller must not modify, or null if there is no entry. */
  int[] find(int codePoint) {
    if (!Character.isBmpCodePoint(codePoint)) {
      return search(codePoint);
    }
    int offset = codePoint % PAGE_SIZE;
    Page page = pages[codePoint / PAGE_SIZE];
    if (page == null) {
      int[][] entries = new int[PAGE_SIZE][];
      Arrays.setAll(entries, i -> search(codePoint - offset + i));
      page = new Page(entries);
      pages[codePoint / PAGE_SIZE] = page;
    }
    return page.entries[offset];
  }

  private int[] search(int codePoint) {
    int found = Arrays.binarySearch(starts, codePoint);
    int index = found >= 0 ? found : -found - 2;
    if (index < 0 || codePoint - starts[index] >= runs.get(index)[1]) {
      return fallback.apply(codePoint);
    }
    int[] run = runs.get(index);
    int[] numbers = Arrays.copyOfRange(run, HEADER, run.length);
    if (numbers.length > 0) {
      numbers[numbers.length - 1] += run[2] * (codePoint - starts[index]);
    }
    return numbers;
  }
}
