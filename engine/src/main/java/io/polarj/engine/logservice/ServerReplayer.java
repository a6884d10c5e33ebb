package io.polarj.engine.logservice;

import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.RedoBatch;
import io.polarj.engine.replay.Replayer;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Replay in log mode. The page servers apply the redo, so the standby only advances their horizon
 * and maintains the names and sizes of the tablespaces. As on a primary, a file is large enough
 * before the redo of its pages is in the log, and a promotion relies on that.
 */
final class ServerReplayer implements Replayer {
  /** Short, so that the checkpoint follows the log closely and the ring is released early. */
  private static final long TARGET_BATCH_BYTES = 1 << 20;

  private final LogStorage storage;
  private final FileSystem volume;

  /** The sizes of the files that are known to exist, by tablespace. */
  private final Map<Integer, Long> pageCounts = new ConcurrentHashMap<>();

  ServerReplayer(LogStorage storage) {
    this.storage = storage;
    this.volume = storage.volume();
  }

  /** Creates or grows a tablespace's file durably, and returns the number of its pages. */
  static long allocate(FileSystem volume, int spaceId, int pages) throws IOException {
    try (Tablespaces spaces = Tablespaces.withoutPages(volume, false)) {
      Tablespace space = spaces.exists(spaceId) ? spaces.of(spaceId) : spaces.create(spaceId);
      space.ensurePages(pages);
      space.file().sync();
      return space.file().size() / PageLayout.PAGE_BYTES;
    }
  }

  @Override
  public long targetBatchBytes(long maxBatchBytes) {
    return Math.min(TARGET_BATCH_BYTES, maxBatchBytes);
  }

  @Override
  public void prepare(List<RedoGroup> groups) throws IOException {
    Needs needs = new Needs();
    groups.forEach(group -> group.visit(needs));
    Set<Integer> absent = new HashSet<>();
    for (Map.Entry<Integer, Integer> need : needs.pageCounts.entrySet()) {
      int spaceId = need.getKey();
      if (need.getValue() <= pageCounts.getOrDefault(spaceId, -1L)) {
        continue;
      }
      if (needs.created.contains(spaceId) || volume.exists(Tablespaces.path(spaceId))) {
        pageCounts.put(spaceId, allocate(volume, spaceId, need.getValue()));
      } else {
        absent.add(spaceId);
      }
    }
    storage.connection().skipChangesOf(absent);
  }

  @Override
  public void apply(RedoBatch batch, long endLsn) throws IOException {
    for (int spaceId : batch.droppedSpaces()) {
      BaseCopy.removeIfPresent(volume, Tablespaces.path(spaceId));
      pageCounts.remove(spaceId);
    }
    storage.releaseVersionsBelow(endLsn);
  }

  @Override
  public void release(long retainedLsn) {
    // The undo file has no content, and the next primary truncates it.
  }

  @Override
  public void cancel() {
    // A batch takes no time.
  }

  /** The files that some groups create, and the number of pages that they need in each file. */
  private static final class Needs implements RedoGroup.Visitor {
    final Map<Integer, Integer> pageCounts = new HashMap<>();
    final Set<Integer> created = new HashSet<>();

    @Override
    public void page(long pageId, byte[] bytes, int offset, int length) {
      pageCounts.merge(PageId.space(pageId), PageId.pageNo(pageId) + 1, Math::max);
    }

    @Override
    public void logical(int type, byte[] payload) {
      if (type == LogicalType.FILE_CREATE.code()) {
        created.add(LogicalPayload.spaceId(payload));
        pageCounts.putIfAbsent(LogicalPayload.spaceId(payload), 0);
      }
    }

    @Override
    public void structureChange(long indexId) {
      // Readers latch their own trees.
    }
  }
}
