package io.polarj.engine.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class PageSetTest {
  private static final int[] EDGES = {0, 1 << 16, Integer.MIN_VALUE};
  private final Random random = new Random(1);

  private long pageNearAnEdge() {
    return PageId.of(random.nextInt(2), EDGES[random.nextInt(3)] + random.nextInt(-4, 4));
  }

  @Test
  void agreesWithASortedSet() {
    PageSet set = new PageSet();
    TreeSet<Long> model = new TreeSet<>();
    for (int step = 0; step < 2000; step++) {
      long added = pageNearAnEdge();
      assertThat(set.add(added)).isEqualTo(model.add(added));
      long removed = pageNearAnEdge();
      set.remove(removed);
      model.remove(removed);
      long from = pageNearAnEdge() - 1;
      assertThat(set.previous(from))
          .isEqualTo(Objects.requireNonNullElse(model.floor(from), PageId.NONE));
    }
    assertThat(set.stream()).containsExactlyElementsOf(model);
  }
}
