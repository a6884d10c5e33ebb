package io.polarj.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.bench.jdbc.ServerStatus;
import io.polarj.testbed.support.Arguments;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SteadyStateTest {
  private static List<String> pendingAfterAMinute(
      String engine, Function<Long, Map<String, Long>> statusAt) {
    BackgroundWork work = new BackgroundWork(engine, true);
    for (long second = 0; second < 60; second++) {
      work.observe(new ServerStatus(statusAt.apply(second)));
    }
    return work.pending();
  }

  private static Map<String, Long> redo(long lsn, long checkpoint, long pagesWritten) {
    return Map.of(
        "Innodb_lsn_current",
        lsn,
        "Innodb_lsn_last_checkpoint",
        checkpoint,
        "Innodb_pages_written",
        pagesWritten,
        "Innodb_buffer_pool_pages_dirty",
        1000L);
  }

  private static Map<String, Long> lsm(long memtables, long flushed, long compacted) {
    return Map.of(
        "Xengine_memtable_bytes",
        memtables,
        "Xengine_flushed_bytes",
        flushed,
        "Xengine_compacted_bytes",
        compacted);
  }

  private static Comparison.Method method(String... arguments) {
    ScheduleOptions options = new ScheduleOptions();
    CommandLine line = new CommandLine(options);
    line.parseArgs(arguments);
    return options.method(true, true, 1, new Arguments(line));
  }

  @Test
  void flushingCountsOnceItReachesTheWorkloadsOwnPages() {
    assertThat(pendingAfterAMinute("InnoDB", s -> redo(100 + s, s, s))).containsExactly("flushing");
    assertThat(pendingAfterAMinute("InnoDB", s -> redo(30 + s, s, 0))).isEmpty();
    assertThat(pendingAfterAMinute("InnoDB", s -> redo(s, 0, 50 * s))).isEmpty();
    assertThat(new BackgroundWork("XENGINE", false).pending()).isEmpty();
  }

  @Test
  void purgeCountsEvenIfItFallsBehind() {
    assertThat(
            pendingAfterAMinute(
                "InnoDB", s -> Map.of("Com_commit", 100 * s, "Polarj_purge_backlog", 100 * s)))
        .contains("purge");
    assertThat(
            pendingAfterAMinute(
                "InnoDB", s -> Map.of("Com_commit", 100 * s, "Polarj_purge_backlog", 50 * s)))
        .doesNotContain("purge");
  }

  @Test
  void compactionIsAwaitedUnlessTheMemtablesHoldAllChanges() {
    assertThat(pendingAfterAMinute("XENGINE", s -> lsm(s, 0, s))).contains("compaction");
    assertThat(pendingAfterAMinute("XENGINE", s -> lsm(9, s, 0))).contains("compaction");
    assertThat(pendingAfterAMinute("XENGINE", s -> lsm(s, s, s / 50))).doesNotContain("compaction");
    assertThat(pendingAfterAMinute("XENGINE", _ -> lsm(9, 0, 0))).doesNotContain("compaction");
  }

  @Test
  void onlyALongAndWarmRoundIsSustained() {
    assertThat(new Conditions(20, List.of(), 120).label()).isEqualTo("sustained");
    assertThat(new Conditions(20, List.of(), 119).label()).isEqualTo("burst: only 119 s");
    assertThat(new Conditions(19, List.of(), 120).label()).isEqualTo("burst: not warmed up");
    assertThat(new Conditions(600, List.of("purge"), 120).label())
        .isEqualTo("burst: no purge in the warm-up");
  }

  @Test
  void defaultsAreSustainedAndExplicitDurationsAreKept() {
    String[] fields = {"rounds", "warmupSeconds", "maxWarmupSeconds", "settleSeconds", "seconds"};
    assertThat(method()).extracting(fields).containsExactly(1, 20, 600, 30, 120);
    assertThat(method("--time=5")).extracting(fields).containsExactly(3, 20, 20, 0, 5);
    assertThat(method("--warmup=7").maxWarmupSeconds()).isEqualTo(7);
    assertThatThrownBy(() -> method("--max-warmup=5")).hasMessageContaining("at least 20");
  }

  @Test
  void unequalCapacitiesGetAWarning() {
    var small = new Comparison.Server("a", "", Map.of("innodb_log_file_size", "1048576"));
    var large =
        new Comparison.Server(
            "b",
            "",
            Map.of("innodb_log_file_size", "1048576", "innodb_redo_log_capacity", "2097152"));
    assertThat(Capacity.describe(List.of(small, small)))
        .containsOnly("a: cache not set, redo capacity 1 MiB");
    assertThat(Capacity.describe(List.of(small, large)).getLast()).startsWith("Warning");
  }
}
