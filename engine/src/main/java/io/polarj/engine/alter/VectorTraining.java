package io.polarj.engine.alter;

import io.polarj.engine.codec.vector.FloatVectors;
import io.polarj.engine.codec.vector.KMeans;
import io.polarj.engine.codec.vector.VectorKeys;
import io.polarj.engine.schema.Centroids;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.engine.schema.VectorOptions;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.VectorSample;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the centroids of the VECTOR indexes that DDL is about to build. They affect only the
 * speed and recall of searches, so any choice is valid.
 */
@NullMarked
public record VectorTraining(EngineTable source, BuildProgress progress) {
  /** The definition of an empty table. */
  public static TableDef untrained(TableDef table) {
    return withCentroids(table, _ -> true, _ -> Centroids.NONE);
  }

  /** Trains the selected indexes on the source's columns of the same names. */
  public TableDef trained(TableDef table, Predicate<IndexDef> selected) {
    return withCentroids(
        table,
        selected,
        index ->
            train(
                table.columns().get(index.columns().getFirst().column()),
                index.options().vector().metric()));
  }

  private static TableDef withCentroids(
      TableDef table, Predicate<IndexDef> selected, Function<IndexDef, Centroids> centroids) {
    return table.withIndexes(
        table.indexes().stream()
            .map(index ->
                index.kind() == IndexKind.VECTOR && selected.test(index)
                    ? withCentroids(index, centroids.apply(index))
                    : index)
            .toList());
  }

  private static IndexDef withCentroids(IndexDef index, Centroids centroids) {
    VectorMetric metric = index.options().vector().metric();
    return index.withOptions(index.options().withVector(new VectorOptions(metric, centroids)));
  }

  private Centroids train(ColumnDef indexed, VectorMetric metric) {
    int column = source.def().column(indexed.name());
    if (column < 0 || source.def().columns().get(column).type().kind() != TypeKind.VECTOR) {
      return Centroids.NONE;
    }
    int bytes = indexed.type().length();
    progress.begin("sampling vectors", source.rowCountEstimate());
    VectorSample sample =
        new VectorSample(
            source.data(),
            KMeans.SAMPLE_PER_CELL * KMeans.cells(Long.MAX_VALUE, bytes),
            progress::step);
    if (sample.rows() < KMeans.MIN_ROWS) {
      return Centroids.NONE;
    }
    int cells = KMeans.cells(sample.rows(), bytes);
    int points = KMeans.SAMPLE_PER_CELL * cells;
    progress.begin("clustering vectors", cells + (long) KMeans.ROUNDS * points);
    return KMeans.of(
        () ->
            sample
                .values(column, points)
                .peek(_ -> progress.step())
                .filter(vector -> vector.length == bytes)
                .map(vector -> VectorKeys.point(vector, metric))
                .filter(FloatVectors::isFinite),
        cells,
        sample.rows());
  }
}
