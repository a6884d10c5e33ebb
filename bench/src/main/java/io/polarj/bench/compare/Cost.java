package io.polarj.bench.compare;

import io.polarj.bench.process.MachineUsage;
import io.polarj.bench.process.Usage;
import io.polarj.bench.sysbench.NativeSysbench.Second;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * One run of the C sysbench on one server. Counts are totals of the measured seconds. The component
 * names are the keys of the JSON output.
 *
 * @param pairedWith the server that ran in turns with this one; empty if it ran alone
 * @param roles the server's processes
 * @param machine in a paired run, only during this server's turns
 * @param counters how much the server's status variables have grown
 */
@NullMarked
record Cost(
    String server,
    Load load,
    String pairedWith,
    Conditions conditions,
    List<Second> warmup,
    List<Second> measured,
    Map<String, Usage> roles,
    Usage client,
    MachineUsage machine,
    Backlog backlog,
    Map<String, Long> counters) {
  /** Runs are comparable if their loads are equal. */
  record Load(String workload, String data, int threads, boolean prepared) {}

  /**
   * The transactions that the slowest replica had yet to apply.
   *
   * @param growth as a share of the transactions in between; 0 if the backlog shrank
   */
  record Backlog(double atStart, double atEnd, double growth) {
    static final Backlog NONE = new Backlog(0, 0, 0);

    static Backlog of(Deployment.Progress start, Deployment.Progress end, double transactions) {
      long written = end.position() - start.position();
      if (written == 0) {
        return NONE;
      }
      return new Backlog(
          start.lag() * transactions / written,
          end.lag() * transactions / written,
          (double) Math.max(0, end.lag() - start.lag()) / written);
    }
  }

  double transactions() {
    return transactions(measured);
  }

  static double transactions(List<Second> seconds) {
    return seconds.stream().mapToDouble(Second::transactions).sum();
  }

  /** Transactions per second, without those by which the replicas' backlog has grown. */
  double throughput() {
    return transactions() * (1 - backlog.growth) / measured.size();
  }

  /** The worst second's share of the mean. */
  double worstSecond() {
    double worst = measured.stream().mapToDouble(Second::transactions).min().orElseThrow();
    return worst * measured.size() / transactions();
  }

  /** The median of the seconds' values. */
  double p99Millis() {
    return measured.stream().mapToDouble(Second::p99Millis).sorted().toArray()[measured.size() / 2];
  }

  /** The rate in these seconds of the warm-up, as a share of the mean; NaN if it was shorter. */
  double warmupShare(int fromSecond, int toSecond) {
    if (warmup.size() < toSecond) {
      return Double.NaN;
    }
    double rate = transactions(warmup.subList(fromSecond, toSecond)) / (toSecond - fromSecond);
    return rate * measured.size() / transactions();
  }

  Usage total() {
    return roles.values().stream().reduce(Usage.NONE, Usage::plus);
  }
}
