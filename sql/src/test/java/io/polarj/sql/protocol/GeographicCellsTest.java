package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.codec.spatial.CellKeys;
import io.polarj.engine.codec.spatial.CellSearch;
import io.polarj.engine.codec.spatial.Envelope;
import io.polarj.engine.schema.CellGrid;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.analysis.Budget;
import io.polarj.sql.value.geometry.analysis.Mbr;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import java.util.Arrays;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;

/** The engine's envelopes contain the rectangles that the functions compute on the ellipsoid. */
@NullMarked
class GeographicCellsTest {
  private static final int SHAPES = Boolean.getBoolean("polarj.campaign") ? 100_000 : 1000;

  private static boolean finds(byte[] searched, byte[] stored) {
    CellSearch search = new CellSearch(stored.length == Geometries.POINT_BYTES, 128);
    search.add(Envelope.of(searched, CellGrid.DEGREES).grown(0));
    long[] keys = CellKeys.of(stored, CellGrid.DEGREES);
    return search.ranges().stream()
        .anyMatch(range ->
            Arrays.stream(keys)
                .anyMatch(key -> (Long) range.low()[0] <= key && key <= (Long) range.high()[0]));
  }

  @Test
  void shapeAndTheCornersOfItsRectangleFindEachOther() throws ParseException {
    long seed = Long.getLong("polarj.seed", 1);
    RandomShapes shapes = new RandomShapes(new Random(seed), 4326, true);
    for (int i = 0; i < Integer.getInteger("polarj.shapes", SHAPES); i++) {
      Geometry geometry = new WKTReader().read(shapes.wkt());
      if (geometry.isEmpty()) {
        continue;
      }
      byte[] value = Geometries.encode(geometry, 4326);
      Mbr mbr = new Shape(geometry, ReferenceSystems.WGS_84).mbr(new Budget(() -> {}, _ -> {}));
      for (double x : new double[] {mbr.x().min(), mbr.x().max()}) {
        for (double y : new double[] {mbr.y().min(), mbr.y().max()}) {
          byte[] corner = Geometries.encode(Geometries.point(Math.IEEEremainder(x, 360), y), 4326);
          assertThat(finds(value, corner) && finds(corner, value))
              .as("seed %d: %s and (%s %s)", seed, geometry, x, y)
              .isTrue();
        }
      }
    }
  }
}
