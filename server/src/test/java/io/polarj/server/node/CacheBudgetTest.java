package io.polarj.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.config.Settings;
import io.polarj.sql.metadata.variable.CacheVariables.Sizes;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class CacheBudgetTest {
  private static final long GIB = 1L << 30;
  private static final Sizes CONFIGURED = new Sizes(GIB / 2, GIB / 4, GIB / 4);

  private static String refusal(int hostGib, int nodes, Sizes current, Sizes wanted) {
    return new CacheBudget(Settings.defaults(), hostGib * GIB, nodes, GIB, nodes)
        .refusal(current, wanted)
        .orElse("");
  }

  @Test
  void allNodesShareTheMemoryAndTheHeap() {
    Sizes large = new Sizes(4 * GIB, 8 * GIB, 0);
    assertThat(refusal(16, 1, CONFIGURED, large)).isEmpty();
    assertThat(refusal(16, 3, CONFIGURED, large)).contains("cgroup has 16 GiB");
    assertThat(refusal(64, 3, CONFIGURED, large)).contains("a heap of 1280 MiB");
    assertThat(refusal(64, 3, CONFIGURED, new Sizes(GIB, Long.MAX_VALUE, Long.MAX_VALUE)))
        .contains("cgroup");
  }

  @Test
  void aNodeBeyondItsLimitMayShrinkAndReturnToItsSettings() {
    assertThat(refusal(1, 1, new Sizes(8 * GIB, GIB, 0), new Sizes(4 * GIB, GIB, 0))).isEmpty();
    assertThat(refusal(1, 1, new Sizes(1 << 20, 1 << 20, 0), CONFIGURED)).isEmpty();
    assertThat(refusal(1, 1, CONFIGURED, new Sizes(GIB, GIB, 0))).isNotEmpty();
  }

  @Test
  void aSingleNodeNeedsMemoryForOnePool() {
    Sizes sizes = new Sizes(6 * GIB, 6 * GIB, 0);
    assertThat(refusal(8, 1, CONFIGURED, sizes)).isEmpty();
    assertThat(refusal(6, 1, CONFIGURED, sizes)).contains("cgroup has 6144 MiB");
  }
}
