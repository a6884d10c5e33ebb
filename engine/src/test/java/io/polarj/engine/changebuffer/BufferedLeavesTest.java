package io.polarj.engine.changebuffer;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.btree.LeafChange;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class BufferedLeavesTest {
  private static final LeafChange PUT =
      new LeafChange(LeafChange.Kind.PUT, new byte[10], new byte[LeafChange.VALUE_BYTES]);
  private static final EvictedLeaves.Leaf LEAF = new EvictedLeaves.Leaf(7, 100, 1000, 0);

  private final BufferedLeaves leaves = new BufferedLeaves();

  @Test
  void aLeafThatIsLoadedJustAfterTheCheckWaitsForTheChange() throws Exception {
    FutureTask<Integer> count = new FutureTask<>(() -> leaves.count(LEAF.pageId(), LEAF.lsn()));
    leaves.add(
        LEAF,
        PUT,
        () -> {
          Thread reader = Thread.ofPlatform().start(count);
          await()
              .atMost(1, MINUTES)
              .until(() -> count.isDone() || reader.getState() == Thread.State.BLOCKED);
          return true;
        },
        sequence -> assertThat(sequence).isZero());
    assertThat(count.get()).isEqualTo(1);
  }

  @Test
  void changesCountOnlyForTheirBaseLsn() {
    assertThat(leaves.add(LEAF, PUT, () -> true, _ -> {})).isTrue();
    EvictedLeaves.Leaf merged = new EvictedLeaves.Leaf(7, 200, 1000, 0);
    assertThat(leaves.count(7, 200)).isZero();
    assertThat(leaves.add(merged, PUT, () -> true, _ -> {})).isFalse();
    leaves.removeBelow(7, 200);
    assertThat(leaves.add(merged, PUT, () -> true, sequence -> assertThat(sequence).isZero()))
        .isTrue();
    leaves.removeBelow(7, 200);
    assertThat(leaves.count(7, 200)).isEqualTo(1);
  }
}
