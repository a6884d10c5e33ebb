package io.polarj.sql.error;

import org.jspecify.annotations.NullMarked;

/**
 * The errors of vectors, with the codes of MySQL 9, or of MariaDB where MySQL lacks the feature.
 */
@NullMarked
public enum VectorError implements ErrorCode {
  DIFFERENT_DIMENSIONS(
      1210, "HY000", "Incorrect arguments to %s: the vectors have %d and %d dimensions"),
  NO_VECTOR(
      1210,
      "HY000",
      "Incorrect arguments to %s: a vector must be binary. Convert text with STRING_TO_VECTOR()"),
  UNKNOWN_METRIC(
      1210, "HY000", "Incorrect arguments to %s: the metric must be EUCLIDEAN, COSINE or DOT"),
  INDEX_ARGUMENTS(1210, "HY000", "Incorrect arguments to VECTOR INDEX: %s"),
  INDEX_WITH_NULL(1252, "42000", "All parts of a VECTOR index must be NOT NULL"),
  WRONG_DIMENSIONS(1292, "22007", "Incorrect vector value: %s"),
  SEVERAL_METRICS(
      4206,
      "HY000",
      "Cannot determine distance type for VEC_DISTANCE, the indexes have different ones. Name it with DISTANCE(a, b, metric)"),
  METRIC_WITHOUT_INDEX(
      4206,
      "HY000",
      "Cannot determine distance type for VEC_DISTANCE, index is not found. Use VEC_DISTANCE_EUCLIDEAN or VEC_DISTANCE_COSINE"),
  USED_AS_KEY(
      6134,
      "HY000",
      "Non-scalar (e.g., vector) column '%s' cannot be used as key. Use VECTOR INDEX for searches"),
  WRONG_TYPE(6136, "HY000", "Value of type '%s, size: %d' cannot be converted to 'vector' type.%s"),
  TOO_MANY_DIMENSIONS(
      6137,
      "HY000",
      "Data size (%d Bytes, %d dimensions) exceeds VECTOR max (%d Bytes, %d dimensions) for column: '%s'"),
  INVALID(6138, "HY000", "Data cannot be converted to a valid vector: %s");

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Definition definition;

  VectorError(int code, String sqlState, String pattern) {
    definition = new Definition(code, sqlState, pattern);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
