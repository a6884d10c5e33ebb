package io.polarj.bench.jdbc;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.sql.SQLException;
import java.util.List;

/** A benchmark that {@code polarj bench compare} can run against several servers. */
public interface Workload {
  /** The result of one run. A higher throughput is better. */
  record Measurement(
      double throughput,
      double p50Millis,
      double p95Millis,
      double p99Millis,
      long retries,
      List<Double> perSecond) {
    @JsonProperty
    public double worstSecond() {
      return perSecond.stream().min(Double::compare).orElseThrow();
    }
  }

  String name();

  /** The data size and the options that affect the results. */
  String description();

  /** The unit of {@link Measurement#throughput}. */
  String unit();

  Dataset dataset();

  boolean writes();

  Measurement measure(Endpoint endpoint, RunPlan plan, Warmup warmup)
      throws SQLException, InterruptedException;
}
