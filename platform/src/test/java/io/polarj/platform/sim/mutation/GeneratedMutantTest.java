package io.polarj.platform.sim.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@NullMarked
class GeneratedMutantTest {
  static final class Subject {
    private long total = 100;

    String run(int value) {
      StringBuilder calls = new StringBuilder();
      try {
        if (value > 5) {
          total = value + 1L;
        }
        LoggerFactory.getLogger(Subject.class).debug("the next value is {}", value + 1);
      } finally {
        calls.append("closed at ");
      }
      return calls + String.valueOf(total);
    }
  }

  @Test
  void eachKindOfChangeTakesEffectAndLoggingIsLeftAlone() {
    List<GeneratedMutant> mutants = GeneratedMutant.allOf(Subject.class.getName());
    MutantLoader loader =
        new MutantLoader(mutants.stream().flatMap(m -> m.mutations().stream()).toList());
    List<String> results = new ArrayList<>();
    for (GeneratedMutant mutant : mutants) {
      String change = mutant.change();
      loader.run(
          mutant.mutations(),
          () -> results.add(change + ": " + new Subject().run(5) + ", " + new Subject().run(7)));
    }
    assertThat(results)
        .containsExactly(
            "negate: closed at 6, closed at 100",
            "move boundary: closed at 6, closed at 8",
            "invert sum: closed at 100, closed at 6",
            "omit assignment to total: closed at 100, closed at 100",
            "omit StringBuilder.append: 100, 8");
    assertThat(mutants.getLast().mutations()).as("both copies of the finally block").hasSize(2);
  }
}
