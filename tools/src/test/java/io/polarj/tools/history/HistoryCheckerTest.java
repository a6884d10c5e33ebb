package io.polarj.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.tools.history.History.Append;
import io.polarj.tools.history.History.Observed;
import io.polarj.tools.history.History.Outcome;
import io.polarj.tools.history.History.Read;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HistoryCheckerTest {
  private static final Append FIRST = append(1, Outcome.COMMITTED, 1);
  private static final Append SECOND = append(2, Outcome.COMMITTED, 1);
  private static final List<Long> ONE = List.of(1L);
  private static final List<Long> BOTH = List.of(1L, 2L);

  /** Transaction N runs from time 10 N to 10 N + 5 and appends to keys 0 and 1. */
  private static Append append(long id, Outcome outcome, long server) {
    return new Append(id, 0, 1, outcome, server, server, 10 * id, 10 * id + 5);
  }

  private static List<String> writes(List<Long> left, List<Long> right, Append... appends) {
    return anomalies(new History(List.of(appends), List.of()), left, right);
  }

  private static List<String> read(boolean strict, long start, List<Long> left, List<Long> right) {
    Read read = new Read(0, strict, start, List.of(Observed.of(0, left), Observed.of(1, right)));
    return anomalies(new History(List.of(FIRST, SECOND), List.of(read)), BOTH, BOTH);
  }

  private static List<String> anomalies(History history, List<Long> left, List<Long> right) {
    return HistoryChecker.check(history, Map.of(0L, left, 1L, right)).stream()
        .map(finding -> finding.substring(0, finding.indexOf(':')))
        .toList();
  }

  @Test
  void correctHistoriesPass() {
    assertThat(writes(ONE, ONE, FIRST, append(2, Outcome.UNKNOWN, 1))).isEmpty();
    assertThat(writes(BOTH, BOTH, FIRST, append(2, Outcome.UNKNOWN, 1))).isEmpty();
    assertThat(writes(BOTH, BOTH, FIRST, append(2, Outcome.COMMITTED, 2))).isEmpty();
    assertThat(read(false, 30, ONE, ONE)).isEmpty();
    assertThat(read(true, 22, ONE, ONE)).isEmpty();
  }

  @Test
  void writeAnomaliesAreDetected() {
    assertThat(writes(ONE, ONE, FIRST, SECOND)).containsOnly("lost commit");
    assertThat(writes(BOTH, ONE, FIRST, SECOND)).containsOnly("torn transaction");
    assertThat(writes(List.of(1L, 1L), ONE, FIRST)).contains("duplicate append");
    assertThat(writes(BOTH, BOTH, FIRST)).containsOnly("element that no client appended");
    assertThat(writes(BOTH, BOTH, FIRST, append(2, Outcome.ABORTED, 1)))
        .containsOnly("aborted transaction is visible");
    assertThat(writes(BOTH.reversed(), BOTH.reversed(), FIRST, SECOND))
        .containsOnly("commit ordered after a later transaction");
    List<Long> all = List.of(1L, 2L, 3L);
    assertThat(
            writes(
                all, all, FIRST, append(2, Outcome.COMMITTED, 2), append(3, Outcome.COMMITTED, 1)))
        .containsOnly("second writer");
  }

  @Test
  void readAnomaliesAreDetected() {
    assertThat(read(true, 30, ONE, ONE)).containsOnly("stale strict read");
    assertThat(read(false, 30, BOTH, ONE)).containsOnly("dependency cycle");
    assertThat(read(false, 30, List.of(7L), ONE)).containsOnly("read of data that was later lost");
  }
}
