package io.polarj.storage.block;

import io.polarj.platform.memory.SparseMemory;
import io.polarj.storage.disk.Checksum;
import io.polarj.storage.disk.DiskFormatException;
import io.polarj.storage.disk.DiskGeometry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.IntArrayList;

/**
 * Holds a descriptor for each 64 KiB block of the disk: its owner, its position in the chunk, the
 * eras in which it is valid, the 4 KiB sectors that were written, and the CRC32C of each. The chunk
 * maps and the free list are derived from it.
 *
 * <p>On disk, the table is an array of 4 KiB pages with two slots each, and block {@code b} is in
 * page {@code b / 46}. A checkpoint writes each changed page to the slot that the previous
 * checkpoint does not use, and records every page's slot and generation. An incomplete checkpoint
 * is therefore harmless.
 *
 * <p>Allocation cycles through a window at the start of the disk, which widens with the number of
 * used blocks. The rest of the table takes neither memory nor host space. Confined to one event
 * loop.
 */
public final class BlockTable {
  /**
   * Bytes outside the heap per used block: 88 for its descriptor, 4 in the chunk's map, 8 for its
   * last change, and 8 more for a version that only a snapshot uses.
   */
  public static final int MEMORY_PER_BLOCK = 108;

  /** The allocation window is widened to this many blocks (1 GiB) more than are used. */
  private static final int WINDOW_SLACK = 16_384;

  /** The value of {@link #activePages} on a large, empty disk. */
  public static final int INITIAL_PAGES =
      Math.ceilDiv(2 * WINDOW_SLACK, DiskGeometry.DESCRIPTORS_PER_PAGE);

  static final int PAGE_HEADER_BYTES = 32;
  private static final int PER_PAGE = DiskGeometry.DESCRIPTORS_PER_PAGE;

  /** Reads {@code PJBT} in a hex dump. */
  private static final int MAGIC = 0x54424A50;

  /** The end era of the current version, which has no end yet. */
  static final int OPEN = 0;

  /** One leader's share holds a database's log buffer of 16 MiB, and the journal of a DROP. */
  private static final int MAX_EMERGENCY_BLOCKS = 1280;

  private static final int MIN_BLOCKS_FOR_EMERGENCY = 1024;

  private static final short HOLLOW = 1;

  private final long diskId;
  private final Descriptors descriptors = new Descriptors();
  private final SparseMemory nextVersions = new SparseMemory(Integer.BYTES);
  private final BitSet used = new BitSet();
  private final IdleBlocks idle = new IdleBlocks();
  private final BitSet changedPages = new BitSet();
  private IntArrayList retired = new IntArrayList();
  private DiskGeometry geometry;
  private int blocks;

  /** Ends at the last page that was ever written. */
  private long[] pageVersion = {};

  private long free;
  private int searchFrom;

  /** All blocks below this one are used. */
  private int usedBelow;

  private int window = WINDOW_SLACK;

  /**
   * The block count before the disk last grew, or 0. Its former emergency blocks have host space.
   */
  private int formerBlocks;

  /** The free blocks whose host space is being changed, or null. */
  private BlockRun held;

  private boolean emergencyBlocksReleased;
  private BlockUse use = BlockUse.IGNORED;

  /**
   * By former owner, the retired blocks before and after {@link #takeRetired}, for the observer.
   */
  private final Map<Long, Integer> retiredOf = new TreeMap<>();

  private final Map<Long, Integer> takenOf = new TreeMap<>();

  public BlockTable(DiskGeometry geometry, long diskId) {
    this.diskId = diskId;
    grow(geometry);
  }

  /** The owners are the numbers of replicas, or 0. A retired block counts until it is free. */
  public void onUse(BlockUse observer) {
    use = observer;
  }

  public DiskGeometry geometry() {
    return geometry;
  }

  /** Adds the blocks of a layout that extends the current one. */
  public void grow(DiskGeometry grown) {
    geometry = grown;
    formerBlocks = blocks;
    blocks = Math.toIntExact(grown.blockCount());
    free += blocks - formerBlocks;
  }

  public long blockCount() {
    return blocks;
  }

  /** The number of leading pages that have been written, or may be soon. */
  public int activePages() {
    long ahead = Math.ceilDiv((long) window + WINDOW_SLACK, PER_PAGE);
    return (int) Math.min(geometry.tablePages(), Math.max(ahead, pageVersion.length));
  }

  /**
   * The number of leading blocks that may have host space. Beyond them, only emergency blocks do.
   */
  private int activeBlocks() {
    return Math.clamp((long) activePages() * PER_PAGE, formerBlocks, blocks);
  }

  /**
   * How many blocks at the end of the disk ordinary writes leave free: 1/64, at most 80 MiB, and
   * none on a disk below 64 MiB. They are allocated last.
   */
  public int emergencyBlocks() {
    return blocks < MIN_BLOCKS_FOR_EMERGENCY ? 0 : Math.min(MAX_EMERGENCY_BLOCKS, blocks / 64);
  }

  public long free() {
    return free;
  }

  /**
   * Allocates an empty block for a logical block from the era on. Returns -1 if the disk is full.
   */
  public int allocate(long replica, int logicalBlock, int era) {
    if (free == 0) {
      return -1;
    }
    if (blocks - free > window - WINDOW_SLACK / 2) {
      window = (int) Math.min(blocks, blocks - free + WINDOW_SLACK);
    }
    int block = nextFree(searchFrom);
    if (block >= Math.min(window, blocks - emergencyBlocks())) {
      block = nextFree(0);
    }
    searchFrom = block + 1;
    used.set(block);
    idle.taken(block);
    use.changed(replica, 1);
    free--;
    descriptors.clear(block);
    descriptors.putLong(block, Descriptors.OWNER, replica);
    descriptors.putInt(block, Descriptors.LOGICAL, logicalBlock);
    descriptors.putInt(block, Descriptors.BIRTH, era);
    changed(block);
    return block;
  }

  private int nextFree(int from) {
    int block = used.nextClearBit(Math.max(from, usedBelow));
    if (from <= usedBelow) {
      usedBelow = block;
    }
    return held != null && block >= held.first() && block < held.end()
        ? used.nextClearBit(held.end())
        : block;
  }

  /**
   * Allocates from the start of the disk again. Those blocks were used before, so most of them
   * already have space on the host file system, even if it is full.
   */
  public void reuseFirst() {
    searchFrom = 0;
  }

  /** Samples the free blocks for {@link #takeIdle}. */
  public void sampleIdle() {
    idle.poll(used, activeBlocks());
  }

  /**
   * Takes blocks that were free in the last two samples and still occupy host space. They count as
   * used until {@link #returnIdle}. Returns null if there are none.
   */
  public BlockRun takeIdle(int max, boolean withEmergencyBlocks) {
    if (withEmergencyBlocks && !emergencyBlocksReleased && activeBlocks() < blocks) {
      BlockRun run = takeEmergencyBlocks();
      if (run != null) {
        return run;
      }
    }
    return take(idle.next(max, withEmergencyBlocks ? blocks : blocks - emergencyBlocks()));
  }

  /**
   * Takes the emergency blocks until {@link #returnIdle}. Null if one is used, or there are none.
   */
  public BlockRun takeEmergencyBlocks() {
    int first = blocks - emergencyBlocks();
    boolean available = first < blocks && used.nextSetBit(first) < 0;
    return available ? take(new BlockRun(first, blocks - first)) : null;
  }

  /** The free blocks that count as used until {@link #returnIdle}. */
  public int heldBlocks() {
    return held == null ? 0 : held.count();
  }

  private BlockRun take(BlockRun run) {
    if (run != null) {
      held = run;
      idle.taken(run);
      free -= run.count();
    }
    return run;
  }

  /**
   * Frees the blocks of a run again.
   *
   * @param bare whether their host space has been released
   */
  public void returnIdle(BlockRun run, boolean bare) {
    held = null;
    free += run.count();
    if (run.end() > activeBlocks()) {
      emergencyBlocksReleased = bare;
    } else if (bare) {
      idle.markReleased(run);
    }
  }

  /** The first era in which the block is valid. */
  int birth(int block) {
    return descriptors.getInt(block, Descriptors.BIRTH);
  }

  /** The first era in which the block is no longer valid, or {@link #OPEN}. */
  int until(int block) {
    return descriptors.getInt(block, Descriptors.UNTIL);
  }

  /** Whether the block is valid in the era. */
  boolean covers(int block, int era) {
    int until = until(block);
    return birth(block) <= era && (until == OPEN || era < until);
  }

  /** The next ended version of the same logical block, or -1. The link is not stored on disk. */
  int nextVersion(int block) {
    return nextVersions.getInt(block, 0);
  }

  void nextVersion(int block, int next) {
    nextVersions.putInt(block, 0, next);
  }

  /** Sets the eras of a block. */
  void starts(int block, int from, int below) {
    descriptors.putInt(block, Descriptors.BIRTH, from);
    descriptors.putInt(block, Descriptors.UNTIL, below);
    changed(block);
  }

  /** Keeps a block without data, because it hides the block of a clone's parent. */
  void keepHollow(int block) {
    descriptors.putShort(block, Descriptors.FLAGS, HOLLOW);
    changed(block);
  }

  public void release(int block) {
    if (!used.get(block)) {
      throw new IllegalStateException("block " + block + " is already free");
    }
    use.changed(owner(block), -1);
    used.clear(block);
    free++;
    usedBelow = Math.min(usedBelow, block);
    descriptors.clear(block);
    changed(block);
  }

  /**
   * Takes the block from its owner. It is not reused until {@link #free(int[])}, because the newest
   * checkpoint still refers to it.
   */
  void retire(int block) {
    if (use != BlockUse.IGNORED) {
      retiredOf.merge(owner(block), 1, Integer::sum);
    }
    descriptors.putLong(block, Descriptors.OWNER, 0);
    descriptors.putShort(block, Descriptors.WRITTEN, 0);
    retired.addInt(block);
    changed(block);
  }

  /** Returns the blocks retired since the last call. A checkpoint that starts now omits them. */
  public int[] takeRetired() {
    retiredOf.forEach((owner, count) -> takenOf.merge(owner, count, Integer::sum));
    retiredOf.clear();
    int[] blocks = retired.toIntArray();
    retired = new IntArrayList();
    return blocks;
  }

  /** Whether any blocks are waiting for the next checkpoint to free them. */
  public boolean hasRetired() {
    return !retired.isEmpty();
  }

  /** Makes retired blocks available again. */
  public void free(int[] blocks) {
    takenOf.forEach((owner, count) -> use.changed(owner, -count));
    takenOf.clear();
    for (int block : blocks) {
      release(block);
    }
  }

  /** Marks the sectors as unwritten. */
  void forget(int block, int sectors) {
    descriptors.putShort(block, Descriptors.WRITTEN, writtenMask(block) & ~sectors);
    changed(block);
  }

  void put(int block, int sector, int sectorCrc) {
    descriptors.putShort(block, Descriptors.WRITTEN, writtenMask(block) | 1 << sector);
    descriptors.putInt(block, Descriptors.crc(sector), sectorCrc);
    changed(block);
  }

  public long owner(int block) {
    return descriptors.getLong(block, Descriptors.OWNER);
  }

  public int logical(int block) {
    return descriptors.getInt(block, Descriptors.LOGICAL);
  }

  public boolean written(int block, int sector) {
    return (writtenMask(block) >>> sector & 1) != 0;
  }

  public int writtenMask(int block) {
    return descriptors.getShort(block, Descriptors.WRITTEN) & 0xffff;
  }

  public int crc(int block, int sector) {
    return descriptors.getInt(block, Descriptors.crc(sector));
  }

  /** The next block in use at or after this one, or -1. */
  public int nextUsed(int from) {
    return used.nextSetBit(from);
  }

  // ---- checkpoints

  /** Returns and clears the set of changed pages, and assigns them to the generation. */
  public BitSet takeChangedPages(long generation) {
    BitSet pages = (BitSet) changedPages.clone();
    changedPages.clear();
    if (pages.length() > pageVersion.length) {
      pageVersion = Arrays.copyOf(pageVersion, pages.length());
    }
    for (int page = pages.nextSetBit(0); page >= 0; page = pages.nextSetBit(page + 1)) {
      long slot = 1 - (pageVersion[page] & 1);
      pageVersion[page] = generation << 1 | slot;
    }
    return pages;
  }

  /**
   * Each page's newest version as generation × 2 + slot, or 0 if it was never written. Trailing
   * zeros are omitted. The array is not a copy.
   */
  public long[] pageVersions() {
    return pageVersion;
  }

  public void pageVersions(long[] recovered) {
    pageVersion = recovered;
  }

  public long pageOffset(int page) {
    return geometry.tablePage(page, (int) (pageVersion[page] & 1));
  }

  /** Writes the page's current content to the next 4096 bytes of the buffer. */
  public void encodePage(int page, ByteBuffer out) {
    int at = out.position();
    out.putInt(MAGIC).putInt(page).putLong(pageVersion[page] >>> 1).putLong(diskId).putLong(0);
    descriptors.writePage(page, out);
    while (out.position() < at + DiskGeometry.PAGE_BYTES) {
      out.put((byte) 0);
    }
    out.putInt(at + 24, pageCrc(out, at));
  }

  /** Loads a page from the buffer. Blocks that were allocated but never written become free. */
  public void decodePage(int page, ByteBuffer in, int at) throws DiskFormatException {
    if (in.getInt(at) != MAGIC
        || in.getInt(at + 4) != page
        || in.getLong(at + 8) != pageVersion[page] >>> 1
        || in.getInt(at + 24) != pageCrc(in, at)) {
      throw new DiskFormatException(
          "block table page %d: checksum, number or generation is wrong; replace this disk's"
                  .formatted(page)
              + " replicas");
    }
    for (int i = 0; i < PER_PAGE; i++) {
      int block = page * PER_PAGE + i;
      int from = at + PAGE_HEADER_BYTES + i * Descriptors.BYTES;
      boolean written = in.getShort(from + Descriptors.WRITTEN) != 0;
      boolean empty = (in.getShort(from + Descriptors.FLAGS) & HOLLOW) != 0;
      if (in.getLong(from + Descriptors.OWNER) == 0 || (!written && !empty)) {
        continue;
      }
      if (block >= blocks) {
        throw new DiskFormatException(
            "block table page " + page + " refers to nonexistent block " + block);
      }
      used.set(block);
      free--;
      descriptors.readFrom(block, in, from);
      if (birth(block) < 0 || (until(block) != OPEN && until(block) <= birth(block))) {
        throw new DiskFormatException(
            "block table page %d: block %d has the invalid era range %d to %d"
                .formatted(page, block, birth(block), until(block)));
      }
    }
  }

  private int pageCrc(ByteBuffer page, int at) {
    int head = Checksum.salted(diskId, page, at, 24);
    return Checksum.salted((long) head << 32 ^ diskId, page, at + 28, DiskGeometry.PAGE_BYTES - 28);
  }

  private void changed(int block) {
    changedPages.set(block / PER_PAGE);
  }
}
