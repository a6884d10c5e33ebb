package io.polarj.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
final class CounterCheckerTest {
  private final List<String> found = new ArrayList<>();
  private final CounterChecker checker = new CounterChecker(Duration.ofSeconds(30), found::add);

  @ParameterizedTest
  @CsvSource({
    // error, commits, seconds, the proxy may end, the value afterwards, findings
    "1160, true, 1, false, 2, 1",
    "-1, true, 1, false, 1, 1",
    "0, false, 29, false, 1, 1",
    "1160, true, 30, false, 2, 0",
    "-1, true, 1, true, 1, 0",
    "-1, true, 1, true, 2, 0",
    "-1, true, 1, true, 3, 1",
    "-1, true, 1, true, 0, 1",
    "-1, false, 1, true, 2, 1",
    "1053, true, 1, false, 1, 1",
    "1213, true, 1, false, 1, 0",
    "1213, true, 1, false, 2, 1",
    "1053, true, 30, true, 2, 1"
  })
  void onlyAnExcusedCommitMayHaveEitherOutcome(
      int code, boolean commits, int seconds, boolean mayEnd, long value, int findings) {
    checker.incremented(1);

    checker.failed(
        new SQLException("failed", "HY000", code), commits, Duration.ofSeconds(seconds), mayEnd);
    checker.reconnected(value);
    checker.check(value);
    assertThat(found).hasSize(findings);
    checker.check(value + 1);
    assertThat(found).as("the doubt has ended").hasSize(findings + 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 1, 3})
  void aMissingLostOrDoubledIncrementIsFound(long reply) {
    checker.incremented(1);
    checker.incremented(reply);
    checker.check(reply);
    assertThat(found).containsExactly("a reply has " + reply + " after 2 increments");
  }
}
