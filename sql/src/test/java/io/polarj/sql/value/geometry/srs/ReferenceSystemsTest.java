package io.polarj.sql.value.geometry.srs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ReferenceSystemsTest {
  @Test
  void builtInSystemsAreThoseOfTheDataset() {
    for (int srid : List.of(3857, 4326)) {
      assertThat(ReferenceSystems.get(srid))
          .usingRecursiveComparison()
          .isEqualTo(EpsgSystem.find(srid).orElseThrow().system());
    }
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
