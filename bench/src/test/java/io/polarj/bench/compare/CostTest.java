package io.polarj.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.polarj.bench.process.MachineUsage;
import io.polarj.bench.process.Usage;
import io.polarj.bench.sysbench.NativeSysbench.Second;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class CostTest {
  private static final Cost.Backlog NO_BACKLOG = Cost.Backlog.NONE;

  private static List<Second> blocks(double... rates) {
    return DoubleStream.of(rates)
        .boxed()
        .flatMap(rate ->
            Collections.nCopies(PairedRatio.BLOCK_SECONDS, new Second(rate, rate / 10)).stream())
        .toList();
  }

  private static Cost cost(String server, String pair, Cost.Backlog backlog, double... rates) {
    return new Cost(
        server,
        new Cost.Load("oltp_write_only", "some rows", 16, true),
        pair,
        new Conditions(80, List.of(), 30),
        blocks(1, 1, 50, 50, 50, 50, 50, 50),
        blocks(rates),
        Map.of(
            "primary", new Usage(Map.of("mysql", 900_000_000L), 6000, 0, 0),
            "chunkserver", new Usage(Map.of("storage", 300_000_000L), 3000, 0, 6_144_000)),
        new Usage(Map.of("sysbench", 150_000_000L), 3000, 0, 0),
        new MachineUsage(70, 20, 10, 0, 1500, 750),
        backlog,
        Map.of("Innodb_log_writes", 600L));
  }

  private static String report(List<Cost> costs) {
    return CostReport.of(costs).replaceAll(" +", " ");
  }

  @Test
  void theReportDividesAllRolesCountsByTheTransactions() {
    assertThat(report(List.of(cost("a", "", NO_BACKLOG, 50, 100, 150))))
        .contains(
            "| Transactions per second | 100 |",
            "| Seconds 20 to 80 / mean | 0.50 |",
            "| Worst second / mean | 0.50 |",
            "| p99, ms | 10.00 |",
            "| Machine busy, idle, stolen | 70%, 20%, 10% |",
            "| CPU, us | 400 |",
            "| Context switches | 3.00 |",
            "| KiB written | 2.00 |",
            "| Machine's disk writes | 0.50 |",
            "| Innodb_log_writes | 0.20 |",
            "| a | chunkserver | 100 | 1.00 | storage 100 |",
            "| a | (client) | 50.00 |");
  }

  private static Cost.Backlog backlog(long lagAtStart, long lagAtEnd) {
    return Cost.Backlog.of(
        new Deployment.Progress(0, 1000, lagAtStart, Map.of()),
        new Deployment.Progress(1, 7000, lagAtEnd, Map.of()),
        3000);
  }

  @Test
  void aGrowingBacklogIsDeductedAndAShrinkingOneIsNotAdded() {
    Cost.Backlog growing = backlog(200, 1400);
    assertThat(growing).isEqualTo(new Cost.Backlog(100, 700, 0.2));
    assertThat(cost("a", "", growing, 100, 100, 100).throughput()).isEqualTo(80);
    assertThat(cost("a", "", backlog(1400, 200), 100, 100, 100).throughput()).isEqualTo(100);
  }

  @Test
  void aGtidSetIsCountedOverAllItsIntervals() {
    String uuid = "11111111-2222-3333-4444-555555555555";
    assertThat(Deployment.transactionsIn(uuid + ":1-10:15,\n" + uuid + ":101-200")).isEqualTo(111);
    assertThat(Deployment.transactionsIn("")).isZero();
  }

  @Test
  void aRepeatedRunReplacesItsPredecessorInTheFile(@TempDir Path directory) throws IOException {
    Optional<Path> file = Optional.of(directory.resolve("results.json"));
    Cost second = cost("b", "", NO_BACKLOG, 150);
    new CostLog(file).addAll(List.of(cost("a", "", NO_BACKLOG, 10), second));
    Cost repeated = cost("a", "", NO_BACKLOG, 100);
    new CostLog(file).addAll(List.of(repeated));
    assertThat(new CostLog(file).costs()).containsExactly(repeated, second);
    assertThat(report(new CostLog(file).costs())).contains("| b | 150 | 1.50 |");
  }

  @Test
  void aPairedRunIsComparedOnlyWithItsPartner() {
    String report =
        report(
            List.of(
                cost("a", "", NO_BACKLOG, 1, 1, 1),
                cost("a", "b", NO_BACKLOG, 100, 200, 400),
                cost("b", "a", NO_BACKLOG, 110, 220, 440)));
    assertThat(report).contains("1.100 (95%: 1.100 to 1.100, 3 blocks): different");
  }

  /** The machine's speed varies by far more than the difference that must be found. */
  @Test
  void theIntervalCoversTheTrueRatioIn95PercentOfRuns() {
    Random random = new Random(1);
    int runs = 2000;
    for (int blocks : new int[] {PairedRatio.MIN_BLOCKS, 24}) {
      List<PairedRatio> equal = new ArrayList<>();
      List<PairedRatio> faster = new ArrayList<>();
      for (int run = 0; run < runs; run++) {
        double[] machine = random.doubles(blocks, 500, 2000).toArray();
        equal.add(PairedRatio.of(noisy(machine, 1, random), noisy(machine, 1, random)));
        faster.add(PairedRatio.of(noisy(machine, 1.05, random), noisy(machine, 1, random)));
      }
      assertThat((double) equal.stream().filter(PairedRatio::differs).count() / runs)
          .isCloseTo(0.05, within(0.02));
      if (blocks == 24) {
        assertThat(faster.stream().filter(ratio -> ratio.low() > 1).count())
            .isGreaterThan(runs * 9 / 10);
      }
    }
  }

  private static List<Second> noisy(double[] machine, double speed, Random random) {
    return blocks(
        DoubleStream.of(machine)
            .map(rate -> rate * speed * Math.exp(random.nextGaussian(0, 0.035)))
            .toArray());
  }
}
