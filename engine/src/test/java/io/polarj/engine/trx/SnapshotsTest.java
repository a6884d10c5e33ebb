package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.lock.LockOwner;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SnapshotsTest {
  private final AtomicLong lsn = new AtomicLong(100);
  private final Snapshots snapshots = new Snapshots(lsn::get);

  @Test
  void concurrentReadersGetDistinctSlots() {
    List<Integer> slots =
        IntStream.range(0, 1_000)
            .parallel()
            .mapToObj(_ -> snapshots.acquireSlot(new LockOwner()))
            .toList();
    assertThat(slots).doesNotHaveDuplicates().allMatch(slot -> slot < 1_024);
  }

  @Test
  void oldestFollowsTheReleaseOfSlotsInEveryBlock() {
    int[] slots = new int[300];
    for (int i = 0; i < slots.length; i++) {
      slots[i] = snapshots.acquireSlot(new LockOwner());
      snapshots.open(slots[i]);
      lsn.incrementAndGet();
    }
    for (int i = 0; i < slots.length; i++) {
      assertThat(snapshots.oldest()).isEqualTo(100 + i);
      snapshots.releaseSlot(slots[i]);
    }
    assertThat(snapshots.oldest()).isEqualTo(lsn.get());
  }

  @Test
  void releasedSlotIsReused() {
    int slot = snapshots.acquireSlot(new LockOwner());
    snapshots.releaseSlot(slot);
    assertThat(snapshots.acquireSlot(new LockOwner())).isEqualTo(slot);
  }
}
