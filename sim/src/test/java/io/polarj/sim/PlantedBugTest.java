package io.polarj.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.raft.InjectedBug;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every planted bug is caught by a scenario within so many seeds; docs/PLANTED_BUGS.md has the
 * table. The run that caught it when it was last measured is tried first.
 */
class PlantedBugTest {
  private static final int MOST_RUNS = 200;

  /** By {@code RaftHistoryTest} and {@code ElectionHistoryTest}. */
  private static final List<InjectedBug> PLAYED_STEP_BY_STEP =
      List.of(
          InjectedBug.ACKNOWLEDGE_UNLOGGED_COPY,
          InjectedBug.BLIND_BATCHES,
          InjectedBug.COPY_BEFORE_DURABLE,
          InjectedBug.FORGET_VOTE,
          InjectedBug.VOTE_RIGHT_AFTER_START,
          InjectedBug.LEASE_FROM_ANSWER);

  static Stream<PlantedRow> rows() {
    return PlantedRow.all().stream();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void plantedBugIsCaught(PlantedRow row) {
    boolean caught = PlantedRow.catches(row.attempt().apply(row.first()));
    for (long seed = 1; seed <= MOST_RUNS && !caught; seed++) {
      caught = PlantedRow.catches(row.attempt().apply(seed));
    }
    assertThat(caught).as("%s is caught by %s", row.name(), row.where()).isTrue();
  }

  @Test
  void everyPlantedBugIsInTheTableOrPlayedStepByStep() {
    List<String> tried =
        Stream.concat(
                rows().map(PlantedRow::name), PLAYED_STEP_BY_STEP.stream().map(InjectedBug::name))
            .toList();
    assertThat(tried)
        .containsAll(Arrays.stream(InjectedBug.values()).map(InjectedBug::name).toList())
        .doesNotHaveDuplicates();
  }
}
