package io.polarj.bench.tpcc;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/** The result of a run. The component names are the keys of the JSON output. */
record TpccReport(
    double tpmC,
    double transactionsPerSecond,
    double seconds,
    Setup setup,
    List<Row> transactions) {
  record Setup(
      String url,
      int warehouses,
      int threads,
      String isolation,
      boolean foreignKeys,
      boolean thinkTime,
      int replicas,
      int warmupSeconds,
      long seed) {}

  record Row(
      String type,
      long count,
      double percent,
      long rollbacks,
      long retries,
      Latency latencyMillis) {}

  record Latency(double p50, double p90, double p95, double p99, double max) {}

  @JsonProperty
  String note() {
    return "unaudited; not comparable with published TPC-C results";
  }

  void print(PrintStream out) {
    out.println(
        "Transaction       Count   Mix % Rollbacks Retries   p50 ms   p90 ms   p95 ms   p99 ms   max ms");
    for (Row row : transactions) {
      Latency ms = row.latencyMillis;
      out.printf(Locale.ROOT, "%-12s %10d %7.2f", row.type, row.count, row.percent);
      out.printf(Locale.ROOT, " %9d %7d", row.rollbacks, row.retries);
      out.printf(
          Locale.ROOT, " %8.2f %8.2f %8.2f %8.2f %8.2f%n", ms.p50, ms.p90, ms.p95, ms.p99, ms.max);
    }
    out.printf(
        Locale.ROOT,
        "%nTransactions: %.1f per second over %.1f s%n",
        transactionsPerSecond,
        seconds);
    out.printf(Locale.ROOT, "tpmC: %.1f (%s)%n", tpmC, note());
  }
}
