package io.polarj.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@code polarj.seeds} {@linkplain StoreFaultHistory histories}, from {@code polarj.seed} on.
 */
@Tag("heavy")
@Tag("nightly")
class StoreFaultHistoryTest {
  private static final Map<String, Integer> COUNTS = new TreeMap<>();

  static LongStream seeds() {
    long first = Long.getLong("polarj.seed", 1);
    return LongStream.range(
        first,
        first + Long.getLong("polarj.seeds", Boolean.getBoolean("polarj.campaign") ? 1000 : 15));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everythingThatIsListedRestoresToTheRowsOfItsTime(
      long seed, @TempDir(factory = Mounts.InMemory.class) Path root) throws IOException {
    StoreFaultHistory history = new StoreFaultHistory(root, seed, COUNTS);
    try (history) {
      history.run();
    } catch (IOException | RuntimeException | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e + "\n" + history, e);
    }
  }

  @AfterAll
  static void printCoverage() {
    System.out.println("store fault histories: " + COUNTS);
  }
}
