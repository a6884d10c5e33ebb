package io.polarj.engine.dictionary;

import io.polarj.engine.codec.vector.FloatVectors;
import io.polarj.engine.codec.vector.VectorKeys;
import io.polarj.engine.schema.Centroids;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableExtension;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.engine.schema.VectorOptions;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The options of a table's VECTOR indexes, in their order. Only the stored form of a table has this
 * extension: {metric's name, u64 rows per cell, u32 cells, u32 dimensions, centers as VECTOR
 * values}...
 */
@NullMarked
record VectorAttributes(List<VectorOptions> options) implements TableExtension {
  /** Empty if the table has no such index. */
  static Optional<TableExtension> of(TableDef table) {
    List<VectorOptions> options =
        indexes(table).stream().map(index -> index.options().vector()).toList();
    return options.isEmpty() ? Optional.empty() : Optional.of(new VectorAttributes(options));
  }

  private static List<IndexDef> indexes(TableDef table) {
    return table.indexes().stream().filter(index -> index.kind() == IndexKind.VECTOR).toList();
  }

  TableDef applyTo(TableDef table) {
    List<IndexDef> indexes = indexes(table);
    if (indexes.size() != options.size()) {
      throw new IllegalArgumentException("vector attributes " + options);
    }
    return table.withIndexes(
        table.indexes().stream()
            .map(index ->
                indexes.contains(index)
                    ? with(table, index, options.get(indexes.indexOf(index)))
                    : index)
            .toList());
  }

  private static IndexDef with(TableDef table, IndexDef index, VectorOptions vector) {
    int bytes = table.columns().get(index.columns().getFirst().column()).type().length();
    int dimensions = vector.centroids().dimensions();
    if (dimensions != 0 && dimensions != Long.SIZE * VectorKeys.words(bytes)) {
      throw new IllegalArgumentException("centroids of " + dimensions + " dimensions");
    }
    return index.withOptions(index.options().withVector(vector));
  }

  @Override
  public String feature() {
    return "a VECTOR index";
  }

  static void write(DataOutputStream out, VectorAttributes attributes) throws IOException {
    for (VectorOptions vector : attributes.options) {
      Centroids centroids = vector.centroids();
      TableCodec.string(out, vector.metric().name());
      out.writeLong(centroids.cellRows());
      out.writeInt(centroids.cells());
      out.writeInt(centroids.dimensions());
      for (int cell = 0; cell < centroids.cells(); cell++) {
        out.write(FloatVectors.encode(centroids.center(cell)));
      }
    }
  }

  static VectorAttributes read(DataInputStream in) throws IOException {
    List<VectorOptions> options = new ArrayList<>();
    while (in.available() > 0) {
      options.add(new VectorOptions(VectorMetric.valueOf(TableCodec.string(in)), centroids(in)));
    }
    return new VectorAttributes(options);
  }

  private static Centroids centroids(DataInputStream in) throws IOException {
    long cellRows = in.readLong();
    int cells = in.readInt();
    int dimensions = in.readInt();
    if (cells == 1 && dimensions == 0) {
      return Centroids.NONE;
    }
    if (cells < 1 || dimensions < 1 || (long) cells * dimensions > in.available() / Float.BYTES) {
      throw new IOException(cells + " centroids of " + dimensions + " dimensions");
    }
    float[][] centers = new float[cells][];
    for (int cell = 0; cell < cells; cell++) {
      centers[cell] = FloatVectors.decode(in.readNBytes(dimensions * Float.BYTES));
    }
    return new Centroids(centers, cellRows);
  }
}
