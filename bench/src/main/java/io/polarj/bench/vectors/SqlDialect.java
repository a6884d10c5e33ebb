package io.polarj.bench.vectors;

import io.polarj.engine.codec.vector.FloatVectors;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The statements of one server. Both get prepared statements and vectors in binary form.
 *
 * @param vector the SQL for a parameter, whose value comes from {@code parameter}
 * @param distance with %s for a vector
 * @param setEffort with %d for an effort
 */
@NullMarked
record SqlDialect(
    String name,
    List<String> session,
    String createIndex,
    String analyze,
    String indexBytes,
    String vector,
    Function<byte[], Object> parameter,
    String distance,
    String setEffort,
    List<Integer> efforts) {
  static final String TABLE = "bench_vectors";

  static final SqlDialect POLARJ =
      new SqlDialect(
          "PolarJ",
          List.of(),
          "CREATE VECTOR INDEX near ON " + TABLE + " (v) DISTANCE=cosine",
          "ANALYZE TABLE " + TABLE,
          "SELECT index_length FROM information_schema.tables"
              + " WHERE table_schema = DATABASE() AND table_name = '"
              + TABLE
              + "'",
          "?",
          vector -> vector,
          "VEC_DISTANCE_COSINE(v, %s)",
          "SET polarj_vector_search_effort = %d",
          List.of(2, 5, 10, 20, 40, 80, 160));

  /** HNSW with its default parameters, built in memory. */
  static final SqlDialect PGVECTOR =
      new SqlDialect(
          "pgvector",
          List.of(
              "CREATE EXTENSION IF NOT EXISTS vector",
              "SET maintenance_work_mem = '1GB'",
              "SET enable_seqscan = off"),
          "CREATE INDEX near ON " + TABLE + " USING hnsw (v vector_cosine_ops)",
          "VACUUM ANALYZE " + TABLE,
          "SELECT pg_relation_size('near')",
          "CAST(? AS vector)",
          FloatVectors::decode,
          "v <=> %s",
          "SET hnsw.ef_search = %d",
          Hnswlib.EFFORTS);
}
