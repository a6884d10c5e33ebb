package io.polarj.verify.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.verify.storage.mutant.InjectedBug;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that simulation detects every injected bug in docs/internals/INJECTED_BUGS.md. The attempt
 * known to detect it is tried first.
 */
@Tag("slow")
class InjectedBugTest {
  private static final int MAX_RUNS = 200;

  /** Covered by {@code RaftHistoryTest} and {@code ElectionHistoryTest}. */
  private static final List<InjectedBug> SCRIPTED =
      List.of(
          InjectedBug.ACKNOWLEDGE_UNLOGGED_COPY,
          InjectedBug.BLIND_BATCHES,
          InjectedBug.COPY_BEFORE_DURABLE,
          InjectedBug.FORGET_VOTE,
          InjectedBug.VOTE_RIGHT_AFTER_START,
          InjectedBug.LEASE_FROM_ANSWER);

  static Stream<InjectedBugCase> rows() {
    return InjectedBugCase.all().stream();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void injectedBugIsDetected(InjectedBugCase row) {
    boolean caught = row.attempt().apply(row.first()).isPresent();
    for (long seed = 1; seed <= MAX_RUNS && !caught; seed++) {
      caught = row.attempt().apply(seed).isPresent();
    }
    assertThat(caught).as("%s is caught by %s", row.name(), row.where()).isTrue();
  }

  @Test
  void everyInjectedBugIsCovered() {
    List<String> tried =
        Stream.concat(rows().map(InjectedBugCase::name), SCRIPTED.stream().map(InjectedBug::name))
            .toList();
    assertThat(tried)
        .containsAll(Arrays.stream(InjectedBug.values()).map(InjectedBug::name).toList())
        .doesNotHaveDuplicates();
  }
}
