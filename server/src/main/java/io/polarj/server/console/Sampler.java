package io.polarj.server.console;

import io.polarj.server.monitor.NodeSnapshot;
import io.polarj.server.monitor.Resources;
import io.polarj.server.node.NodeRow;
import io.polarj.sql.session.monitor.LatencyHistogram;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Turns the totals that nodes report into samples. A restart of a node leaves a gap. */
final class Sampler {
  private static final List<Integer> PERCENTILES = List.of(50, 95, 99);
  private static final List<Double> BOUNDS = LatencyHistogram.boundsSeconds();

  private Map<String, DatabaseProbe.Node> previous = Map.of();

  Sample take(List<DatabaseProbe.Node> nodes, long millis) {
    Sample sample = new Sample(millis);
    long[] latencies = new long[BOUNDS.size()];
    Map<String, DatabaseProbe.Node> current = new HashMap<>();
    for (DatabaseProbe.Node node : nodes) {
      NodeRow row = node.row();
      String lag = row.details().get("lag_millis");
      if (lag != null && (row.role().equals("replica") || row.role().equals("standby"))) {
        sample.put(Sample.LAG, row.name(), Long.parseLong(lag) / 1e3);
      }
      if (node.snapshot().isPresent()) {
        current.put(row.name(), node);
        String process = sharesProcess(row, nodes) ? "all roles" : row.name();
        addGauges(sample, row.name(), process, node.snapshot().get().status());
        DatabaseProbe.Node before = previous.get(row.name());
        if (before != null && before.incarnation() == node.incarnation()) {
          Change change = new Change(before.snapshot().orElseThrow(), node.snapshot().get());
          addRates(sample, row.name(), process, change, latencies);
        }
      }
    }
    previous = current;
    if (LongStream.of(latencies).sum() > 0) {
      PERCENTILES.forEach(
          percent -> sample.put(Sample.LATENCY, "p" + percent, percentile(latencies, percent)));
    }
    return sample;
  }

  private static boolean sharesProcess(NodeRow row, List<DatabaseProbe.Node> nodes) {
    return nodes.stream()
        .map(DatabaseProbe.Node::row)
        .filter(other -> !other.name().equals(row.name()) && other.pid() != null)
        .anyMatch(other ->
            other.pid().equals(row.pid()) && other.address().host().equals(row.address().host()));
  }

  private static void addGauges(
      Sample sample, String node, String process, Map<String, Long> status) {
    putIfReported(sample, "connections", node, status.get("Threads_connected"));
    putIfReported(sample, "memory", process, status.get(Resources.RESIDENT_BYTES));
    putIfReported(sample, "volume", "used", status.get(Resources.VOLUME_USED_BYTES));
    putIfReported(sample, "volume", "size", status.get(Resources.VOLUME_BYTES));
    putIfReported(sample, "columns", node, status.get("Polarj_column_cache_bytes"));
    addLsmGauges(sample, status);
  }

  /** Only the primary reports these. A database without extents has no such charts. */
  private static void addLsmGauges(Sample sample, Map<String, Long> status) {
    long flushed = status.getOrDefault("Xengine_flushed_bytes", 0L);
    if (flushed == 0) {
      return;
    }
    long stored = 0;
    for (int level = 0; level <= 2; level++) {
      long bytes = status.get("Xengine_level" + level + "_bytes");
      sample.put("levels", "L" + level, (double) bytes);
      stored += bytes;
    }
    sample.put(
        "compression",
        "ratio",
        (double) status.get("Xengine_uncompressed_bytes") / Math.max(1, stored));
    putIfReported(sample, "debt", "debt", status.get("Xengine_compaction_debt_bytes"));
    sample.put(
        "amplification", "ratio", 1 + (double) status.get("Xengine_compacted_bytes") / flushed);
  }

  private static void putIfReported(Sample sample, String chart, String line, Long value) {
    if (value != null) {
      sample.put(chart, line, value.doubleValue());
    }
  }

  private static void addRates(
      Sample sample, String node, String process, Change change, long[] latencies) {
    double seconds = (change.now().clockMillis() - change.before().clockMillis()) / 1e3;
    if (seconds <= 0) {
      return;
    }
    long statements = 0;
    for (int i = 0; i < latencies.length; i++) {
      long added =
          change.now().latency().counts().get(i) - change.before().latency().counts().get(i);
      latencies[i] += added;
      statements += added;
    }
    sample.put("throughput", node, statements / seconds);
    change
        .of(Resources.CPU_MICROS)
        .ifPresent(micros -> sample.put("cpu", process, micros / 1e6 / seconds));
    long requests = change.of("Innodb_buffer_pool_read_requests").orElse(0);
    OptionalLong misses = change.of("Innodb_buffer_pool_reads");
    if (requests > 0 && misses.isPresent()) {
      sample.put("cache", node, Math.max(0, 1 - (double) misses.getAsLong() / requests));
    }
    long cachedParts = change.of("Polarj_column_cache_hits").orElse(0);
    long parts = cachedParts + change.of("Polarj_column_cache_misses").orElse(0);
    if (parts > 0) {
      sample.put("columnHits", node, (double) cachedParts / parts);
    }
  }

  private record Change(NodeSnapshot before, NodeSnapshot now) {
    /** Empty if the counter is unknown, or has restarted with the node's engine. */
    OptionalLong of(String variable) {
      Long from = before.status().get(variable);
      Long to = now.status().get(variable);
      return from == null || to == null || to < from
          ? OptionalLong.empty()
          : OptionalLong.of(to - from);
    }
  }

  /** Interpolates within a bucket, as Prometheus does. The last bucket yields its lower bound. */
  private static double percentile(long[] counts, int percent) {
    double rank = (double) LongStream.of(counts).sum() * percent / 100;
    double lower = 0;
    for (int i = 0; i < counts.length - 1; i++) {
      if (counts[i] > 0 && rank <= counts[i]) {
        return lower + (BOUNDS.get(i) - lower) * rank / counts[i];
      }
      rank -= (double) counts[i];
      lower = BOUNDS.get(i);
    }
    return lower;
  }
}
