package io.polarj.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.verify.workload.History.Append;
import io.polarj.verify.workload.History.Outcome;
import io.polarj.verify.workload.StatusWatch.Sample;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Twenty seconds with one sample and at most one commit in each. */
final class AvailabilityTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void aStatusThatFollowsAnOutageWithADelayIsRight() {
    assertThat(findings(at -> at < 5 || at > 15, at -> at < 7 || at > 17, List.of())).isEmpty();
  }

  @Test
  void anOutageWithAGreenStatusIsFound() {
    assertThat(findings(at -> at < 5 || at > 15, _ -> true, List.of()))
        .isNotEmpty()
        .allMatch(finding -> finding.contains("without any commit"));
  }

  @Test
  void anAlarmIsFalseUnlessSomeClientFails() {
    assertThat(findings(_ -> true, at -> at < 14, List.of()))
        .singleElement()
        .asString()
        .contains("not writable");
    assertThat(findings(_ -> true, at -> at < 14, List.of(17 * SECOND))).isEmpty();
  }

  private static List<String> findings(
      IntPredicate commits, IntPredicate writable, List<Long> failures) {
    List<Append> appends =
        IntStream.rangeClosed(1, 20)
            .filter(commits)
            .mapToObj(
                at -> new Append(at, 0, 1, Outcome.COMMITTED, 1, 1, at * SECOND - 1, at * SECOND))
            .toList();
    List<Sample> samples =
        IntStream.rangeClosed(1, 20)
            .mapToObj(at -> new Sample(at * SECOND, writable.test(at)))
            .toList();
    return new Availability(0, 20 * SECOND, appends, failures, samples).wrongStatus(4 * SECOND);
  }
}
