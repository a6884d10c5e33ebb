package io.polarj.sql.session.monitor;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Statement counts by duration: one count per bound, and a last one for longer statements. */
public record LatencyHistogram(List<Long> counts, long totalNanos) {
  private static final long[] BOUNDS_NANOS =
      LongStream.iterate(10_000, decade -> decade * 10)
          .limit(7)
          .flatMap(decade -> LongStream.of(decade, decade * 5 / 2, decade * 5))
          .toArray();
  static final int BUCKETS = BOUNDS_NANOS.length + 1;

  static int bucket(long nanos) {
    int bucket = 0;
    while (bucket < BOUNDS_NANOS.length && nanos > BOUNDS_NANOS[bucket]) {
      bucket++;
    }
    return bucket;
  }

  /** The inclusive upper bound of each bucket. The last one is infinite. */
  public static List<Double> boundsSeconds() {
    return Stream.concat(
            LongStream.of(BOUNDS_NANOS).mapToObj(nanos -> nanos / 1e9),
            Stream.of(Double.POSITIVE_INFINITY))
        .toList();
  }
}
