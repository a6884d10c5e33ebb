package io.polarj.backup.restore;

import io.polarj.backup.repository.BlockWalk;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Step;
import io.polarj.engine.instance.ColdReferences;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.replay.LogSummary;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Determines the outcome of a restore without writing it. It reads the redo and the metadata pages,
 * and checks that the repository lists every other block.
 */
public final class RestorePreview {
  private final ColdReferences references;
  private final FileSizes sizes;
  private final long redoFileBytes;
  private LogSummary end;

  public RestorePreview(RestorePlan plan, Consumer<String> output) throws IOException {
    Repository repository = plan.repository();
    Manifest backup = plan.backup();
    BlockWalk.requirePresent(repository, List.of(backup), "is missing");
    Contents contents = Contents.read(repository, backup);
    references = new ColdReferences(first -> contents.readExtent(repository, first));
    sizes = new FileSizes(contents.filePages(), backup.dataBytes() / PageLayout.PAGE_BYTES);
    redoFileBytes =
        backup.start().redoFileBytes()
            + Math.min(plan.stopLsn() - backup.start().lsn(), Restore.BACKLOG_BYTES);
    end = LogSummary.at(backup.checkpoint());
    contents.forEachGroup(repository, end.endLsn(), this::apply);
    try (Step step = Step.ofBytes("verifying redo", plan.stopLsn() - end.endLsn(), output)) {
      plan.redoFrom(end.endLsn()).forEachGroup(plan.stopLsn(), step, this::apply);
    }
  }

  private void apply(RedoGroup group) throws IOException {
    end = end.after(group);
    references.apply(group);
    group.visit(sizes);
  }

  LogSummary end() {
    return end;
  }

  ColdReferences coldReferences() {
    return references;
  }

  /** An estimate of the largest size that the files have during the restore. */
  public long peakBytes() {
    return sizes.peakPages * PageLayout.PAGE_BYTES + redoFileBytes;
  }

  private static final class FileSizes implements RedoGroup.Visitor {
    private final Map<Integer, Long> filePages;
    private long totalPages;
    private long peakPages;

    FileSizes(Map<Integer, Long> filePages, long totalPages) {
      this.filePages = filePages;
      this.totalPages = totalPages;
      peakPages = totalPages;
    }

    @Override
    public void page(long pageId, byte[] bytes, int offset, int length) {
      long pages = Integer.toUnsignedLong(PageId.pageNo(pageId)) + 1;
      long growth = pages - filePages.getOrDefault(PageId.space(pageId), 0L);
      if (growth > 0) {
        filePages.put(PageId.space(pageId), pages);
        totalPages += growth;
        peakPages = Math.max(peakPages, totalPages);
      }
    }

    @Override
    public void logical(int type, byte[] payload) {
      if (type == LogicalType.FILE_DROP.code()) {
        totalPages -=
            Objects.requireNonNullElse(filePages.remove(LogicalPayload.spaceId(payload)), 0L);
      }
    }

    @Override
    public void structureChange(long indexId) {}
  }
}
