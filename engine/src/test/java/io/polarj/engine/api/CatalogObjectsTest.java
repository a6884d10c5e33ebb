package io.polarj.engine.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatalogObjectsTest {
  private static ObjectKey key(int number) {
    return new ObjectKey(
        number % 2 == 0 ? ObjectKey.Kind.VIEW : ObjectKey.Kind.FUNCTION,
        "s" + number % 3,
        "n" + number);
  }

  @Test
  void snapshotsAndTheirDifferencesEqualThoseOfSortedMaps() {
    Random random = new Random(5);
    List<CatalogObjects> snapshots = new ArrayList<>(List.of(CatalogObjects.NONE));
    List<SortedMap<ObjectKey, String>> models = new ArrayList<>(List.of(new TreeMap<>()));
    for (int step = 0; step < 500; step++) {
      ObjectKey key = key(random.nextInt(100));
      String definition = random.nextInt(3) == 0 ? null : "d" + random.nextInt(2);
      SortedMap<ObjectKey, String> model = new TreeMap<>(models.getLast());
      model.compute(key, (_, _) -> definition);
      CatalogObjects snapshot = snapshots.getLast().with(key, definition);
      models.add(model);
      snapshots.add(snapshot);

      assertThat(snapshot.definitions()).isEqualTo(model);
      ObjectKey end = new ObjectKey(key.kind(), key.schema(), "z");
      assertThat(snapshot.from(key, next -> next.compareTo(end) < 0))
          .isEqualTo(model.subMap(key, end));
      int earlier = random.nextInt(models.size());
      assertThat(snapshot.differences(snapshots.get(earlier)))
          .isEqualTo(
              IntStream.range(0, 100)
                  .mapToObj(CatalogObjectsTest::key)
                  .filter(each -> !Objects.equals(model.get(each), models.get(earlier).get(each)))
                  .sorted()
                  .toList());
    }
  }
}
