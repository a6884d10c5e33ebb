package io.polarj.pfs.volume;

import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.format.SlotIndex;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.IndexWriter;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.meta.BlockMap.Run;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Allocates blocks for the {@link SlotIndex} as the number of files grows. Thread-safe. */
@NullMarked
final class IndexGrowth {
  private static final Logger LOG = LoggerFactory.getLogger(IndexGrowth.class);

  /** A mount reads the slots that have no key. These sectors stand for 1 MiB of them. */
  private static final int MAX_MISSING_SECTORS = 8;

  /** The index must not take the last blocks from the files. */
  private static final int FREE_DIVISOR = 8;

  private final VolumeLayout layout;
  private final IndexWriter index;
  private final JournalWriter journal;
  private final Blocks blocks;
  private volatile boolean allowed;

  IndexGrowth(VolumeLayout layout, IndexWriter index, JournalWriter journal, Blocks blocks) {
    this.layout = layout;
    this.index = index;
    this.journal = journal;
    this.blocks = blocks;
  }

  /** Release 0.6 does not know the index. */
  void allowFormats(FormatLevel level) {
    if (level.atLeast(FormatLevel.V0_7)) {
      allowed = true;
    }
  }

  /**
   * Makes the index twice as large as needed if it is too small. After a failure, the next mount
   * merely reads more slots.
   */
  synchronized void growIfDue() {
    SlotIndex now = index.whole();
    int needed = index.neededSectors();
    if (!allowed
        || needed - now.sectors() <= MAX_MISSING_SECTORS
        || now.areas().size() == SlotIndex.MAX_AREAS) {
      return;
    }
    int wanted =
        Math.ceilDiv(2 * needed - now.sectors(), layout.blockBytes() / VolumeLayout.SECTOR);
    try {
      if (wanted <= blocks.free() / FREE_DIVISOR) {
        Run run = blocks.reserveLongestRun(wanted);
        index.add(new SlotArea(run.block(), run.count()));
        journal.checkpoint();
      }
    } catch (IOException e) {
      LOG.info("the slot index cannot grow now: {}", e.getMessage());
    }
  }
}
