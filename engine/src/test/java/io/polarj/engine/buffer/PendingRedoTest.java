package io.polarj.engine.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.page.OpBuffer;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.platform.spill.SpillSpace;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PendingRedoTest {
  private static final int SPACE = 10;
  private static final int SECTION_BYTES = 20;

  @TempDir Path directory;
  private long position;

  /** A group that stores the value in each of the first pages. */
  private RedoGroup group(int pages, int value) {
    OpBuffer out = new OpBuffer().put8(0);
    for (int page = 0; page < pages; page++) {
      out.put4(RedoFormat.PAGE_SECTION).put4(12).put8(PageId.of(SPACE, page));
      out.put1(PageOps.BYTE).put2(PageLayout.BODY).put1(value);
    }
    out.padTo8();
    byte[] bytes = Arrays.copyOf(out.bytes(), out.length());
    RedoGroup.seal(bytes, bytes.length);
    position += bytes.length;
    return new RedoGroup(RedoFormat.lsn(position - bytes.length), RedoFormat.lsn(position), bytes);
  }

  private static int valueAfter(PendingRedo.Changes changes) {
    try (changes) {
      MemorySegment page = MemorySegment.ofArray(new byte[PageLayout.PAGE_BYTES]);
      changes.applyTo(page);
      return page.get(PageBytes.BYTE, PageLayout.BODY);
    }
  }

  @Test
  void aPageLoadKeepsItsChangesWhenTheyAreReleasedMeanwhile() {
    SpillSpace spill = new SpillSpace(directory, Long.MAX_VALUE);
    try (PendingRedo pending = new PendingRedo(RedoSegment.BYTES, spill)) {
      pending.add(group(1, 1));
      PendingRedo.Changes loading = pending.of(PageId.of(SPACE, 0));
      pending.dropBelow(Long.MAX_VALUE);
      pending.add(group(1, 2));
      assertThat(valueAfter(loading)).isEqualTo(1);
      assertThat(valueAfter(pending.of(PageId.of(SPACE, 0)))).isEqualTo(2);
    }
    assertThat(spill.usedBytes()).isZero();
  }

  @Test
  void sharedSegmentsOutliveTheReplicaAndCountOnlyFromTheCheckpoint() {
    SpillSpace spill = new SpillSpace(directory, Long.MAX_VALUE);
    try (PendingRedo promoted = new PendingRedo(RedoSegment.BYTES, spill)) {
      try (PendingRedo replica = new PendingRedo(RedoSegment.BYTES, spill)) {
        replica.add(group(6000, -1));
        long checkpoint = RedoFormat.lsn(position);
        for (int value = 1; value <= 100; value++) {
          replica.add(group(5000 - value, value));
        }
        long spilled = spill.usedBytes();
        assertThat(promoted.adopt(replica, checkpoint)).isEqualTo(RedoFormat.lsn(position));
        assertThat(spill.usedBytes()).as("nothing is copied").isEqualTo(spilled);
        assertThat(promoted.oldestLsn()).isEqualTo(checkpoint);
        assertThat(promoted.stepAfter(0).orElseThrow().pageIds()).hasSize(4999);
        replica.add(group(1, 101));
      }
      assertThat(promoted.contains(PageId.of(SPACE, 4999))).isFalse();
      assertThat(valueAfter(promoted.of(PageId.of(SPACE, 4999)))).isZero();
      assertThat(valueAfter(promoted.of(PageId.of(SPACE, 0)))).isEqualTo(100);
      for (int value = 1; value <= 100; value++) {
        assertThat(valueAfter(promoted.of(PageId.of(SPACE, 4999 - value)))).isEqualTo(value);
      }
    }
    assertThat(spill.usedBytes()).isZero();
  }

  @Test
  void theLargestGroupsFitWithOneLinkPerPage() {
    int pages = (RedoFormat.MAX_GROUP_BYTES - RedoFormat.GROUP_HEADER) / SECTION_BYTES;
    try (PendingRedo pending =
        new PendingRedo(RedoSegment.BYTES, new SpillSpace(directory, 1 << 30))) {
      pending.add(group(pages, 1));
      pending.add(group(pages - 1, 2));
      assertThat(pending.pageCount()).isEqualTo(pages);
      assertThat(valueAfter(pending.of(PageId.of(SPACE, 0)))).isEqualTo(2);
      assertThat(valueAfter(pending.of(PageId.of(SPACE, pages - 1)))).isEqualTo(1);
      assertThat(pending.stepAfter(0).orElseThrow().pageIds()).hasSize(pages);
      pending.dropSpace(SPACE);
      assertThat(pending.stepAfter(0)).isEmpty();
    }
  }
}
