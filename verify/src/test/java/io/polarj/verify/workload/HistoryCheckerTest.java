package io.polarj.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.verify.workload.History.Append;
import io.polarj.verify.workload.History.Observed;
import io.polarj.verify.workload.History.Outcome;
import io.polarj.verify.workload.History.Read;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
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
    Read read =
        new Read("node", strict, start, List.of(Observed.of(0, left), Observed.of(1, right)));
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

  @Test
  void aProxysConnectionMayOutliveAPrimaryButNotRepeatAStatement() {
    Append before = append(1, Outcome.COMMITTED, History.UNKNOWN_SERVER);
    Append direct = append(2, Outcome.COMMITTED, 2);
    Append after = append(3, Outcome.COMMITTED, History.UNKNOWN_SERVER);
    List<Long> all = List.of(1L, 2L, 3L);
    assertThat(writes(all, all, before, direct, after)).isEmpty();
    List<Long> twice = List.of(1L, 1L);
    assertThat(writes(twice, twice, append(1, Outcome.UNKNOWN, History.UNKNOWN_SERVER)))
        .contains("duplicate append");
  }

  @Test
  void aCommitInDoubtMustStayOnceACheckHasSeenIt() {
    History history = new History();
    history.appends().addAll(List.of(FIRST, append(2, Outcome.UNKNOWN, 1)));
    history.replaceReads("node", 30, Map.of(0L, BOTH, 1L, BOTH));
    assertThat(anomalies(history, BOTH, BOTH)).isEmpty();
    assertThat(anomalies(history, ONE, ONE)).containsOnly("read of data that was later lost");
  }

  @Test
  void anyDamageToTheListsOfASerialHistoryIsDetected() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      History history = new History();
      Map<Long, List<Long>> lists = new HashMap<>();
      for (long id = 1; id <= 40; id++) {
        long[] keys = random.longs(0, 4).distinct().limit(2).toArray();
        history
            .appends()
            .add(
                new Append(
                    id,
                    keys[0],
                    keys[1],
                    Outcome.COMMITTED,
                    History.UNKNOWN_SERVER,
                    0,
                    10 * id,
                    10 * id + 5));
        for (long key : keys) {
          lists.computeIfAbsent(key, _ -> new ArrayList<>()).add(id);
        }
      }
      assertThat(HistoryChecker.check(history, lists)).as("seed %d", seed).isEmpty();

      List<Long> list = lists.get(random.nextLong(4));
      int at = random.nextInt(list.size() - 1);
      switch (seed % 5) {
        case 0 -> list.remove(at);
        case 1 -> list.add(at, list.get(at));
        case 2 -> Collections.swap(list, at, at + 1);
        case 3 -> list.set(at, 41L);
        default -> lists.values().forEach(each -> each.removeIf(id -> id >= 40 - at));
      }
      assertThat(HistoryChecker.check(history, lists)).as("seed %d", seed).isNotEmpty();
    }
  }
}
