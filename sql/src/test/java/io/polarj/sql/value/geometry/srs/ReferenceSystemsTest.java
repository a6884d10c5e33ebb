package io.polarj.sql.value.geometry.srs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.locationtech.jts.geom.Coordinate;

@NullMarked
class ReferenceSystemsTest {
  @Test
  void builtInSystemsAreThoseOfTheDataset() {
    for (int srid : List.of(3857, 4326)) {
      assertThat(ReferenceSystems.get(srid))
          .usingRecursiveComparison()
          .isEqualTo(EpsgSystem.find(srid).orElseThrow().system());
      assertThat(ReferenceSystems.name(srid)).isEqualTo(EpsgSystem.find(srid).orElseThrow().name());
    }
  }

  /**
   * MySQL misreads the angles of these grids. The points are examples of EPSG Guidance Note 7-2.
   */
  @ParameterizedTest
  @CsvSource({
    "4156, 16.84977194, 50.20901167, 5513, 1050538.63, 568991.00",
    "4156, 16.84977194, 50.20901167, 5514, -568991.00, -1050538.63",
    "4298, 115.80550544, 5.38725358, 29873, 679245.73, 596562.78"
  })
  void gridsAgreeWithPublishedExamples(
      int base, double longitude, double latitude, int grid, double x, double y) {
    Coordinate point = new Coordinate(longitude, latitude);
    assertThat(new Transformation(base, grid).apply(point)).isTrue();
    assertThat(point.distance(new Coordinate(x, y))).as("%s", point).isLessThan(0.1);
    assertThat(new Transformation(grid, base).apply(point)).isTrue();
    assertThat(point.distance(new Coordinate(longitude, latitude))).isLessThan(1e-7);
  }

  @Test
  void thePolyconicGridConvertsBackFromTheWestOfBrazil() {
    Coordinate point = new Coordinate(-74, -7.5);
    assertThat(new Transformation(4674, 5880).apply(point)).isTrue();
    assertThat(new Transformation(5880, 4674).apply(point)).isTrue();
    assertThat(point.distance(new Coordinate(-74, -7.5))).isLessThan(1e-8);
  }

  @Test
  void everySystemLoadsAndFitsItsColumns() {
    assertThat(EpsgSystem.all())
        .hasSizeGreaterThan(5000)
        .allSatisfy(system -> {
          assertThat(system.system().srid()).isEqualTo(system.srid());
          assertThat(system.name()).hasSizeBetween(1, 80);
          assertThat(system.definition()).hasSizeLessThan(4096);
        });
  }
}
