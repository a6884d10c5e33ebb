package io.polarj.bench.jdbc;

import java.sql.SQLException;

/** A benchmark that {@code polarj bench compare} can run against several servers. */
public interface Workload {
  /** The result of one run. A higher throughput is better. */
  record Measurement(
      double throughput, double p50Millis, double p95Millis, double p99Millis, long retries) {}

  String name();

  /** The data size and the options that affect the results. */
  String description();

  /** The unit of {@link Measurement#throughput}. */
  String unit();

  Dataset dataset();

  Measurement measure(Endpoint endpoint, RunPlan plan) throws SQLException, InterruptedException;
}
