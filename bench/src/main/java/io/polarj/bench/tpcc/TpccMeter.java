package io.polarj.bench.tpcc;

import io.polarj.bench.jdbc.TimedRun;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Counts the completed transactions of all terminals. Thread-safe. */
final class TpccMeter implements TimedRun.Meter {
  private static final class Tally {
    final Histogram latencyMicros = new Histogram(3);
    long rollbacks;
    long retries;

    void add(Tally other) {
      latencyMicros.add(other.latencyMicros);
      rollbacks += other.rollbacks;
      retries += other.retries;
    }

    long count() {
      return latencyMicros.getTotalCount();
    }

    double millis(double percentile) {
      return latencyMicros.getValueAtPercentile(percentile) / 1e3;
    }
  }

  private final Map<TransactionType, Tally> totals = emptyTallies();
  private Map<TransactionType, Tally> interval = emptyTallies();
  private long measuredMicros;

  synchronized void record(TransactionType type, long micros, boolean committed, int retries) {
    Tally tally = interval.get(type);
    tally.latencyMicros.recordValue(micros);
    tally.rollbacks += committed ? 0 : 1;
    tally.retries += retries;
  }

  @Override
  public synchronized void reset() {
    interval = emptyTallies();
  }

  @Override
  public synchronized long progress() {
    return 60
        * (totals.get(TransactionType.NEW_ORDER).count()
            + interval.get(TransactionType.NEW_ORDER).count());
  }

  @Override
  public synchronized String endInterval(long sinceStartMicros, int second) {
    double seconds = (sinceStartMicros - measuredMicros) / 1e6;
    measuredMicros = sinceStartMicros;
    Tally all = new Tally();
    interval.values().forEach(all::add);
    interval.forEach((type, tally) -> totals.get(type).add(tally));
    Tally newOrders = interval.get(TransactionType.NEW_ORDER);
    interval = emptyTallies();
    return String.format(
        Locale.ROOT,
        "[ %ds ] tpmC: %.0f tps: %.1f New-Order p95 (ms): %.2f retries: %d",
        second,
        newOrders.count() * 60 / seconds,
        all.count() / seconds,
        newOrders.millis(95),
        all.retries);
  }

  /** Reports the intervals that have ended. Intended rollbacks count towards tpmC (clause 5.4). */
  synchronized TpccReport report(TpccReport.Setup setup) {
    double seconds = measuredMicros / 1e6;
    long all = totals.values().stream().mapToLong(Tally::count).sum();
    List<TpccReport.Row> rows =
        Arrays.stream(TransactionType.values()).map(type -> row(type, all)).toList();
    double tpmC = totals.get(TransactionType.NEW_ORDER).count() * 60 / seconds;
    return new TpccReport(tpmC, all / seconds, seconds, setup, rows);
  }

  private TpccReport.Row row(TransactionType type, long all) {
    Tally tally = totals.get(type);
    return new TpccReport.Row(
        type.label,
        tally.count(),
        100.0 * tally.count() / Math.max(1, all),
        tally.rollbacks,
        tally.retries,
        new TpccReport.Latency(
            tally.millis(50),
            tally.millis(90),
            tally.millis(95),
            tally.millis(99),
            tally.millis(100)));
  }

  private static Map<TransactionType, Tally> emptyTallies() {
    Map<TransactionType, Tally> tallies = new EnumMap<>(TransactionType.class);
    for (TransactionType type : TransactionType.values()) {
      tallies.put(type, new Tally());
    }
    return tallies;
  }
}
