package io.polarj.storage.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.raft.RequestId;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.EntryKind;
import io.polarj.storage.raft.log.Journal;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.log.RecoveredLog;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** INV-RAFT-12: a full copy would leave a block stale if it were missing from the changes. */
final class LastChangesTest {
  private static final int BLOCK = StorageLimits.BLOCK_BYTES;

  /** Two and a half parts. */
  private static final int BLOCKS = 2560;

  private static final int ENTRIES = 300;

  @Test
  void reportsExactlyTheBlocksChangedByNewerEntries() {
    Journal journal =
        new Journal(null, RecoveredLog.EMPTY, Membership.first(List.of()), error -> {});
    LastChanges changes = new LastChanges((long) BLOCKS * BLOCK, journal);
    long[] last = new long[BLOCKS];
    Random random = new Random(5);
    for (int index = 1; index <= ENTRIES; index++) {
      boolean restore = index == ENTRIES / 3;
      int from = restore ? 0 : random.nextInt(BLOCKS);
      int max = random.nextInt(10) == 0 ? BLOCKS : 4; // some ranges span whole parts
      int end = restore ? BLOCKS : Math.min(BLOCKS, from + 1 + random.nextInt(max));
      EntryKind kind = restore ? EntryKind.RESTORE : EntryKind.DISCARD;
      changes.changing(entry(index, kind, (long) from * BLOCK, restore ? 0 : (end - from) * BLOCK));
      for (int block = from; block < end; block++) {
        last[block] = index;
      }
      long above = random.nextInt(index + 1);
      BitSet expected = new BitSet();
      for (int block = 0; block < BLOCKS; block++) {
        expected.set(block, last[block] > above);
      }
      assertThat(changes.above(above)).as("above %d of %d", above, index).isEqualTo(expected);
    }
  }

  private static EntryHeader entry(int index, EntryKind kind, long offset, int length) {
    return new EntryHeader(index, 1, 1, kind, RequestId.NONE, 1, offset, length, 0, 0, 0, 1, 0);
  }
}
