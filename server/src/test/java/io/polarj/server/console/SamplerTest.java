package io.polarj.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Member;
import io.polarj.server.monitor.NodeSnapshot;
import io.polarj.server.monitor.Resources;
import io.polarj.server.node.NodeRow;
import io.polarj.sql.session.monitor.LatencyHistogram;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SamplerTest {
  private static final Address ADDRESS = new Address("127.0.0.1", 1);

  /** A replica that has run 100 statements of 10 to 25 µs in each second. */
  private static List<DatabaseProbe.Node> after(long seconds, long incarnation, long lagMillis) {
    List<Long> counts =
        new ArrayList<>(Collections.nCopies(LatencyHistogram.boundsSeconds().size(), 0L));
    counts.set(1, 100 * seconds);
    Map<String, Long> status =
        Map.of(
            Resources.CPU_MICROS,
            250_000 * seconds,
            "Innodb_buffer_pool_read_requests",
            1000 * seconds,
            "Innodb_buffer_pool_reads",
            20 * seconds);
    return node(seconds, incarnation, lagMillis, status, counts);
  }

  private static List<DatabaseProbe.Node> node(
      long seconds, long incarnation, long lagMillis, Map<String, Long> status, List<Long> counts) {
    return List.of(
        new DatabaseProbe.Node(
            new NodeRow(
                "a", "replica", ADDRESS, 1L, "", 0, 0, 0, Map.of("lag_millis", "" + lagMillis)),
            Optional.of(new Member("a", Member.Phase.RUNNING, incarnation, 1, ADDRESS, ADDRESS)),
            Optional.of(
                new NodeSnapshot(
                    1000 * seconds,
                    status,
                    new LatencyHistogram(counts, 0),
                    List.of(),
                    List.of()))));
  }

  @Test
  void lsmChartsShowLevelsAndRatios() {
    Map<String, Long> status =
        Map.of(
            "Xengine_level0_bytes",
            10L,
            "Xengine_level1_bytes",
            20L,
            "Xengine_level2_bytes",
            70L,
            "Xengine_uncompressed_bytes",
            400L,
            "Xengine_compaction_debt_bytes",
            5L,
            "Xengine_flushed_bytes",
            100L,
            "Xengine_compacted_bytes",
            150L);
    List<Long> counts = Collections.nCopies(LatencyHistogram.boundsSeconds().size(), 0L);
    assertThat(new Sampler().take(node(1, 1, 0, status, counts), 0).charts())
        .containsEntry("levels", Map.of("L0", 10.0, "L1", 20.0, "L2", 70.0))
        .containsEntry("compression", Map.of("ratio", 4.0))
        .containsEntry("debt", Map.of("debt", 5.0))
        .containsEntry("amplification", Map.of("ratio", 2.5));
  }

  @Test
  void columnCacheChartsShowItsSizeAndRecentHits() {
    Sampler sampler = new Sampler();
    sampler.take(columnCacheAfter(1, 10, 50), 0);
    assertThat(sampler.take(columnCacheAfter(2, 40, 60), 0).charts())
        .containsEntry("columns", Map.of("a", 4096.0))
        .containsEntry("columnHits", Map.of("a", 0.75));
    assertThat(sampler.take(columnCacheAfter(3, 40, 60), 0).charts())
        .doesNotContainKey("columnHits");
  }

  private static List<DatabaseProbe.Node> columnCacheAfter(long seconds, long hits, long misses) {
    Map<String, Long> status =
        Map.of(
            "Polarj_column_cache_bytes", 4096L,
            "Polarj_column_cache_hits", hits,
            "Polarj_column_cache_misses", misses);
    List<Long> counts = Collections.nCopies(LatencyHistogram.boundsSeconds().size(), 0L);
    return node(seconds, 1, 0, status, counts);
  }

  @Test
  void ratesAreDifferencesWithinOneRunOfANode() {
    Sampler sampler = new Sampler();
    sampler.take(after(10, 1, 0), 0);
    Sample sample = sampler.take(after(15, 1, 800), 0);
    assertThat(sample.charts())
        .containsEntry("throughput", Map.of("a", 100.0))
        .containsEntry("cpu", Map.of("a", 0.25))
        .containsEntry("cache", Map.of("a", 0.98));
    assertThat(sample.charts().get("latency")).containsEntry("p50", 17.5e-6);

    Sample restarted = sampler.take(after(20, 2, 0), 0);
    assertThat(restarted.charts()).containsOnlyKeys("lag");
    assertThat(Sample.summarize(0, List.of(sample, restarted)).charts())
        .containsEntry("lag", Map.of("a", 0.8))
        .containsEntry("throughput", Map.of("a", 100.0));
  }
}
