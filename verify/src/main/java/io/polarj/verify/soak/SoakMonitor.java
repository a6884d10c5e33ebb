package io.polarj.verify.soak;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.ServerStatus;
import io.polarj.bench.jdbc.TimedRun;
import io.polarj.server.config.StartException;
import io.polarj.testbed.site.ProcessProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Samples the cluster, checks its data and backs it up while the clients run. Not thread-safe. */
final class SoakMonitor {
  private static final int SAMPLE_SECONDS = 30;
  private static final int SAMPLES_PER_BACKUP = 3;
  private static final int REPORTED_CLASSES = 8;
  private static final double MIB = 1 << 20;

  private final SoakCluster cluster;
  private final ProcessProbe probe;
  private final SoakData data;
  private final Recorder latencyMicros;
  private final Problems problems;
  private final Path csv;
  private final List<Map<Metric, Double>> samples = new ArrayList<>();
  private Map<String, Long> heap = Map.of();
  private Map<String, Long> heapAtHalf = Map.of();
  private Map<String, Long> workAtQuarter = Map.of();
  private Map<String, Long> workAtHalf = Map.of();

  SoakMonitor(
      SoakCluster cluster, SoakData data, Recorder latencyMicros, Problems problems, Path csv)
      throws IOException {
    this.cluster = cluster;
    this.data = data;
    this.latencyMicros = latencyMicros;
    this.problems = problems;
    this.csv = csv;
    probe = cluster.probe();
    Files.writeString(csv, "");
    write(
        Stream.concat(
                Stream.of("second", "operations_s"), Stream.of(Metric.values()).map(Metric::label))
            .toList());
  }

  void watch(TimedRun run, Duration duration) throws InterruptedException {
    int count = 4 * (int) Math.ceilDiv(duration.toSeconds(), 4 * SAMPLE_SECONDS);
    long start = System.nanoTime();
    latencyMicros.reset();
    for (int number = 1; number <= count; number++) {
      if (!run.pause(
          duration.multipliedBy(number).dividedBy(count).minusNanos(System.nanoTime() - start))) {
        return;
      }
      try {
        sample((System.nanoTime() - start) / 1e9);
        if (number == count / 4) {
          workAtQuarter = backgroundWork();
        } else if (number == count / 2) {
          workAtHalf = backgroundWork();
          heapAtHalf = heap;
        }
        List<Endpoint> nodes = cluster.endpoints();
        data.violations(nodes.get(number % nodes.size())).forEach(problems::add);
        if (number % SAMPLES_PER_BACKUP == 1 && number < count) {
          cluster.archive().backUp(cluster.data());
          cluster.archive().prune();
        }
      } catch (IOException | SQLException | StartException e) {
        problems.add("sample " + number + ": " + e);
      }
    }
  }

  private void sample(double second) throws IOException, InterruptedException {
    Histogram window = latencyMicros.getIntervalHistogram();
    Map<Metric, Double> sample = new EnumMap<>(Metric.class);
    sample.put(Metric.P99_MS, window.getValueAtPercentile(99) / 1e3);
    sample.put(Metric.RESIDENT_MIB, probe.residentBytes() / MIB);
    sample.put(Metric.DESCRIPTORS, (double) probe.descriptors());
    sample.put(Metric.THREADS, (double) probe.threads());
    sample.put(Metric.DISK_MIB, probe.allocatedBytes(cluster.data()) / MIB);
    sample.put(Metric.ARCHIVE_MIB, probe.allocatedBytes(cluster.archiveDirectory()) / MIB);
    heap = probe.liveHeap();
    sample.put(Metric.HEAP_MIB, heap.values().stream().mapToLong(Long::longValue).sum() / MIB);
    samples.add(sample);
    double rate =
        window.getTotalCount()
            * 1e3
            / Math.max(1, window.getEndTimeStamp() - window.getStartTimeStamp());
    write(
        Stream.concat(Stream.of(second, rate), sample.values().stream())
            .map(value -> String.format(Locale.ROOT, "%.1f", value))
            .toList());
  }

  private void write(List<String> cells) throws IOException {
    Files.writeString(csv, String.join(",", cells) + "\n", StandardOpenOption.APPEND);
    System.out.println(cells.stream().map("%13s"::formatted).collect(Collectors.joining()));
  }

  /** For each kind of background work, a number that changes when it runs. */
  private Map<String, Long> backgroundWork() throws SQLException {
    try (Client client = new Client(cluster.primary())) {
      ServerStatus status = ServerStatus.read(client.connection());
      String oldestBinlog = client.value("SHOW BINARY LOGS");
      return Map.of(
          "checkpoint", status.get("Polarj_checkpoint_lsn"),
          "page eviction", status.get("Innodb_buffer_pool_reads"),
          "compaction", status.get("Xengine_compacted_bytes"),
          "binlog expiry", Long.parseLong(oldestBinlog.substring(oldestBinlog.indexOf('.') + 1)));
    }
  }

  /**
   * Prints the comparison of the quarters. Returns the metrics that grew and the work that did not
   * run.
   */
  List<String> report() {
    if (samples.size() < 4) {
      return List.of("there are too few samples to compare");
    }
    List<String> findings = new ArrayList<>();
    System.out.println(
        "\n| Median       | Second quarter | Last quarter |   Limit |\n|---|---|---|---|");
    for (Metric metric : Metric.values()) {
      Growth growth =
          Growth.of(metric, samples.stream().map(sample -> sample.get(metric)).toList());
      System.out.println(growth.row());
      if (growth.exceedsTolerance()) {
        findings.add(metric.label() + " grew beyond its limit");
      }
    }
    workAtQuarter.forEach((work, count) -> {
      if (count.equals(workAtHalf.get(work))) {
        findings.add("no " + work + " ran in the second quarter; raise --rate, --rows or --time");
      }
    });
    System.out.println("\nLargest growth of the heap in the second half, in bytes:");
    heap.entrySet().stream()
        .map(type ->
            Map.entry(type.getKey(), type.getValue() - heapAtHalf.getOrDefault(type.getKey(), 0L)))
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(REPORTED_CLASSES)
        .forEach(type -> System.out.printf("%12d %s%n", type.getValue(), type.getKey()));
    return findings;
  }
}
