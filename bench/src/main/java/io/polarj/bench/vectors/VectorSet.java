package io.polarj.bench.vectors;

import io.polarj.engine.codec.vector.FloatVectors;
import io.polarj.engine.codec.vector.VectorDistance;
import io.polarj.engine.schema.VectorMetric;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The vectors of one measurement, as little-endian floats. A row's id is its position.
 *
 * @param inserted the rows that are added after the searches
 * @param nearest for each query, the ids of its true nearest rows by cosine distance
 */
@NullMarked
record VectorSet(
    List<byte[]> rows, List<byte[]> inserted, List<byte[]> queries, List<Set<Integer>> nearest) {
  static final int TOP = 10;
  private static final int MAX_DIMENSIONS = 16_383;
  private static final int ROWS_PER_INSERTED = 10;

  /** Reads a file in which each vector follows its number of dimensions, and shuffles them. */
  static List<byte[]> read(Path file) throws IOException {
    List<byte[]> vectors = new ArrayList<>();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      for (byte[] head = in.readNBytes(Integer.BYTES);
          head.length > 0;
          head = in.readNBytes(Integer.BYTES)) {
        int count =
            head.length < Integer.BYTES
                ? 0
                : ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getInt();
        byte[] vector = in.readNBytes(Float.BYTES * Math.clamp(count, 0, MAX_DIMENSIONS));
        if (count < 1
            || vector.length != (long) Float.BYTES * count
            || (!vectors.isEmpty() && vector.length != vectors.getFirst().length)
            || !FloatVectors.isFinite(FloatVectors.decode(vector))) {
          throw new IOException(
              "%s is not an fvecs file of equally long, finite vectors: see vector %d"
                  .formatted(file, vectors.size() + 1));
        }
        vectors.add(vector);
      }
    }
    Collections.shuffle(vectors, new Random(1));
    return vectors;
  }

  static long needed(int rows, int queries) {
    return (long) queries + rows + rows / ROWS_PER_INSERTED;
  }

  static VectorSet of(List<byte[]> all, int rowCount, int queryCount) {
    List<byte[]> queries = all.subList(0, queryCount);
    List<byte[]> rows = all.subList(queryCount, queryCount + rowCount);
    return new VectorSet(
        rows,
        all.subList(queryCount + rowCount, (int) needed(rowCount, queryCount)),
        queries,
        queries.parallelStream().map(query -> nearest(rows, query)).toList());
  }

  private static Set<Integer> nearest(List<byte[]> rows, byte[] query) {
    VectorDistance distance = new VectorDistance(VectorMetric.COSINE, query);
    double[] distances = rows.stream().mapToDouble(distance::to).toArray();
    PriorityQueue<Integer> farthestFirst =
        new PriorityQueue<>(Comparator.comparingDouble(id -> -distances[id]));
    for (int id = 0; id < distances.length; id++) {
      if (farthestFirst.size() < TOP || distances[id] < distances[farthestFirst.element()]) {
        farthestFirst.add(id);
      }
      if (farthestFirst.size() > TOP) {
        farthestFirst.remove();
      }
    }
    return Set.copyOf(farthestFirst);
  }

  int dimensions() {
    return rows.getFirst().length / Float.BYTES;
  }

  /** The share of the true nearest rows that the answers to all queries contain. */
  double recall(List<List<Integer>> answers) {
    return IntStream.range(0, queries.size())
            .mapToLong(
                i -> answers.get(i).stream().distinct().filter(nearest.get(i)::contains).count())
            .sum()
        / (double) (TOP * queries.size());
  }
}
