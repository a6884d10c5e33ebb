package io.polarj.backup;

import io.polarj.backup.archive.ArchivedRedo;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Segment;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Step;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageId;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.replay.DurableRedo;
import io.polarj.engine.replay.LogSummary;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The extents that may differ between the previous backup and a snapshot, at one bit each.
 *
 * <p>A backup's pages may lack any change after its checkpoint, and a snapshot's pages may have any
 * change up to the end of its log. All redo between those two points therefore counts. It comes
 * from the previous backup, the archive and the snapshot's log.
 *
 * <p>That redo may span restarts, promotions and restores, as long as the backup's log is a prefix
 * of the snapshot's. Otherwise the backup's pages may have changes that the snapshot's log lacks.
 * Lost writes break the link between redo and pages too: a recovery then begins its timeline before
 * changes that are in the pages already.
 */
final class ChangedExtents {
  /** This much redo is read even for a smaller database. */
  private static final long CHEAP_REDO_BYTES = 64 << 20;

  /** The changes cannot be determined, so the backup must read every page. */
  static final class UnknownException extends Exception {
    private static final long serialVersionUID = 1;

    private UnknownException(String reason, Throwable cause) {
      super(reason, cause);
    }
  }

  private final Map<Integer, BitSet> bySpace = new HashMap<>();
  private final Map<Integer, Long> previousPages;
  private final RedoGroup.Visitor marker =
      new RedoGroup.Visitor() {
        @Override
        public void page(long pageId, byte[] bytes, int offset, int length) {
          bySpace.computeIfAbsent(PageId.space(pageId), _ -> new BitSet()).set(index(pageId));
        }

        @Override
        public void logical(int type, byte[] payload) {}

        @Override
        public void structureChange(long indexId) {}
      };

  private ChangedExtents(Contents previous) {
    previousPages = previous.filePages();
  }

  /**
   * {@code log} and {@code checkpoint} are the snapshot's. With {@code lostWrites}, only the redo
   * of a single start is trusted.
   */
  static ChangedExtents since(
      PreviousBackup previous,
      Repository repository,
      LogStore log,
      Checkpoint checkpoint,
      boolean lostWrites,
      Consumer<String> output)
      throws IOException, UnknownException {
    Manifest backup = previous.manifest();
    require(
        previous.contents().regions().values().stream().allMatch(region -> region.list() != null),
        "the previous backup was taken below format level 0.4");
    require(
        checkpoint.lsn() - backup.endLsn() <= Math.max(CHEAP_REDO_BYTES, backup.dataBytes()),
        "the redo since the previous backup is larger than the database");
    ChangedExtents changes = new ChangedExtents(previous.contents());
    try {
      LogSummary end = changes.addSnapshotLog(log, checkpoint);
      require(
          backup.endLsn() <= end.endLsn() && TimelineHead.of(backup).belongsTo(end.timelines()),
          "the previous backup is not part of this database's history");
      require(
          !lostWrites
              || (backup.start().epoch() == checkpoint.epoch()
                  && backup.timelines().current().equals(end.timelines().current())),
          "the volume may have lost writes, and the previous backup is from another start");
      if (backup.endLsn() < checkpoint.lsn()) {
        TimelineHead head = TimelineHead.of(backup).advance(end.timelines(), checkpoint.lsn());
        changes.addRedo(backup.endLsn(), head, repository, log, output);
      }
      previous.contents().forEachGroup(repository, backup.start().lsn(), changes::add);
    } catch (DamagedObjectException | EngineException.Corruption e) {
      throw new UnknownException(e.getMessage(), e);
    }
    return changes;
  }

  private LogSummary addSnapshotLog(LogStore log, Checkpoint checkpoint) throws IOException {
    AtomicReference<LogSummary> end = new AtomicReference<>(LogSummary.at(checkpoint));
    log.scan(
        checkpoint.lsn(),
        group -> {
          add(group);
          end.set(end.get().after(group));
        });
    return end.get();
  }

  /** Reads the log first, because log nodes release redo once it is archived. */
  private void addRedo(
      long fromLsn, TimelineHead head, Repository repository, LogStore log, Consumer<String> output)
      throws IOException, UnknownException {
    ArchivedRedo archive = new ArchivedRedo(new Inventory(repository), head, fromLsn);
    long toLsn = head.endLsn();
    long archivedLsn = archive.missing().map(Segment::startLsn).orElse(toLsn);
    if (archivedLsn < toLsn) {
      addRetainedLog(log, archivedLsn, toLsn);
    }
    try (Step step =
        Step.ofBytes("finding changes in the archive", archivedLsn - fromLsn, output)) {
      archive.forEachGroup(archivedLsn, step, this::add);
    }
  }

  private void addRetainedLog(LogStore log, long fromLsn, long toLsn) throws UnknownException {
    String gap = "the redo after LSN " + fromLsn + " is not archived in this target";
    try (RedoCursor cursor = log.read(fromLsn)) {
      require(log.retains(fromLsn), gap);
      DurableRedo.read(cursor, toLsn, Long.MAX_VALUE, this::add);
      require(cursor.lsn() == toLsn, gap);
    } catch (IOException | EngineException.Corruption e) {
      throw new UnknownException(gap, e);
    }
  }

  private static void require(boolean condition, String reason) throws UnknownException {
    if (!condition) {
      throw new UnknownException(reason, null);
    }
  }

  private void add(RedoGroup group) {
    group.visit(marker);
  }

  /** Files grow without redo, and the undo file is also truncated without redo. Thread-safe. */
  boolean mayDiffer(long firstPageId, int pages) {
    int spaceId = PageId.space(firstPageId);
    long pageNo = Integer.toUnsignedLong(PageId.pageNo(firstPageId));
    BitSet changed = bySpace.get(spaceId);
    return spaceId == Tablespaces.UNDO
        || pages != Math.min(Extent.PAGES, previousPages.getOrDefault(spaceId, 0L) - pageNo)
        || (changed != null && changed.get(index(firstPageId)));
  }

  private static int index(long pageId) {
    return Integer.divideUnsigned(PageId.pageNo(pageId), Extent.PAGES);
  }
}
