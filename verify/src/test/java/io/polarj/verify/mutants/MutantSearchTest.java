package io.polarj.verify.mutants;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class MutantSearchTest {
  private static final int MUTANTS = 60;
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir Path directory;

  /** A test that reaches some mutants in order, and stops at the first one that it detects. */
  private record Method(List<Integer> path, Set<Integer> detects, boolean broken, Duration time) {}

  private static final class Model implements TestRunner {
    final Map<String, Method> methods = new HashMap<>();
    int runs;

    @Override
    public Result run(List<String> names, Set<Integer> mutants, Duration limit) {
      List<String> started = new ArrayList<>();
      Set<Integer> reached = new HashSet<>();
      Duration time = Duration.ZERO;
      for (String name : names) {
        Method method = Objects.requireNonNull(methods.get(name));
        runs++;
        started.add(name);
        time = time.plus(method.time);
        for (int mutant : method.path.stream().filter(mutants::contains).toList()) {
          reached.add(mutant);
          if (method.detects.contains(mutant)) {
            return new Result(false, started, reached, time);
          }
        }
        if (method.broken) {
          return new Result(false, started, reached, time);
        }
      }
      return new Result(true, started, reached, time);
    }

    Journal search(Path file) throws Exception {
      Journal journal = new Journal(file, MUTANTS);
      new MutantSearch(this, journal).search(List.copyOf(methods.keySet()), LIMIT);
      return journal;
    }
  }

  @Test
  void exactlyTheMutantsThatNoWorkingMethodDetectsSurvive() throws Exception {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      Model model = new Model();
      Set<Integer> expected = new HashSet<>(IntStream.range(0, MUTANTS).boxed().toList());
      for (int number = 0; number < 8; number++) {
        List<Integer> path = random.ints(random.nextInt(50), 0, MUTANTS).boxed().toList();
        Set<Integer> detects = path.stream().filter(_ -> random.nextInt(6) == 0).collect(toSet());
        boolean broken = random.nextInt(8) == 0;
        Duration time = Duration.ofMillis(1L << random.nextInt(18));
        model.methods.put("m" + number, new Method(path, detects, broken, time));
        expected.removeAll(broken ? Set.of() : detects);
      }
      Path file = directory.resolve("journal" + seed);
      Journal journal = model.search(file);
      assertThat(journal.survivors()).as("seed %d", seed).isEqualTo(expected);
      assertThat(journal.failing())
          .containsExactlyInAnyOrderElementsOf(
              model.methods.entrySet().stream()
                  .filter(method -> method.getValue().broken)
                  .map(Map.Entry::getKey)
                  .toList());
      assertThat(new Journal(file, MUTANTS).survivors()).as("after a restart").isEqualTo(expected);
    }
  }

  @Test
  void allSurvivorsTogetherCostOneRunOfEachMethod() throws Exception {
    Model model = new Model();
    List<Integer> all = IntStream.range(0, MUTANTS).boxed().toList();
    for (String name : List.of("a", "b", "c")) {
      model.methods.put(name, new Method(all, Set.of(), false, LIMIT));
    }
    assertThat(model.search(directory.resolve("journal")).survivors()).hasSize(MUTANTS);
    assertThat(model.runs).isEqualTo(3);
  }
}
