package io.polarj.bench.compare;

import io.polarj.bench.sysbench.NativeSysbench.Second;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * One server's throughput over another's, from a paired run: the geometric mean of the ratios of
 * simultaneous blocks, with its 95% confidence interval. The interval covers the variation within
 * the run, but not that between two starts of a server.
 */
@NullMarked
record PairedRatio(double ratio, double low, double high, int blocks) {
  static final int BLOCK_SECONDS = 10;
  static final int MIN_BLOCKS = 3;

  /** The result is not finite if a server completed nothing in some block. */
  static PairedRatio of(List<Second> server, List<Second> baseline) {
    int blocks = server.size() / BLOCK_SECONDS;
    double[] logs =
        IntStream.range(0, blocks)
            .mapToDouble(i -> Math.log(block(server, i) / block(baseline, i)))
            .toArray();
    double mean = DoubleStream.of(logs).average().orElseThrow();
    double squares = DoubleStream.of(logs).map(log -> (log - mean) * (log - mean)).sum();
    double margin = studentQuantile(blocks - 1) * Math.sqrt(squares / (blocks - 1) / blocks);
    return new PairedRatio(
        Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin), blocks);
  }

  private static double block(List<Second> seconds, int index) {
    return Cost.transactions(seconds.subList(index * BLOCK_SECONDS, (index + 1) * BLOCK_SECONDS));
  }

  /** The 97.5% quantile of Student's t. Its series is within 1% from two degrees of freedom on. */
  private static double studentQuantile(double degrees) {
    return 1.96 + (2.3723 + (2.8225 + (2.5558 + 1.5895 / degrees) / degrees) / degrees) / degrees;
  }

  boolean differs() {
    return low > 1 || high < 1;
  }
}
