package io.polarj.sql.metadata.statistics;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The distribution of one column's values. The names of its components are on-disk format.
 *
 * @param buckets in the order of their values, without NULL
 * @param nullShare the fraction of the rows that are NULL
 * @param samplingRate the fraction of the rows that were counted
 */
@NullMarked
public record Histogram(
    String column,
    List<Bucket> buckets,
    int specifiedBuckets,
    double nullShare,
    double samplingRate,
    long updatedMillis) {
  public static final int DEFAULT_BUCKETS = 100;
  public static final int MAX_BUCKETS = 1024;

  /** As in MySQL, only this many characters or bytes of a string count. */
  public static final int MAX_STRING_LENGTH = 42;

  /**
   * The rows with values between two bounds, which both occur. See {@link BoundText}.
   *
   * @param cumulativeShare the fraction of the rows in this bucket and the earlier ones
   */
  public record Bucket(String lower, String upper, double cumulativeShare, long distinctValues) {}

  public Histogram {
    buckets = List.copyOf(buckets);
  }

  /** The fraction of the rows that are in one bucket. */
  public double share(int bucket) {
    return buckets.get(bucket).cumulativeShare
        - (bucket == 0 ? 0 : buckets.get(bucket - 1).cumulativeShare);
  }

  /** Whether every value has a bucket of its own. */
  public boolean isSingleton() {
    return buckets.stream().allMatch(bucket -> bucket.distinctValues == 1);
  }
}
