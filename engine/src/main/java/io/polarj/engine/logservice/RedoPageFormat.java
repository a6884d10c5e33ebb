package io.polarj.engine.logservice;

import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.logstore.page.PageChange;
import io.polarj.logstore.page.PageFormat;
import io.polarj.logstore.protocol.Batch;
import java.lang.foreign.MemorySegment;

/** The engine's redo and pages, as page servers and their clients see them. Stateless. */
public final class RedoPageFormat implements PageFormat {
  public static final RedoPageFormat INSTANCE = new RedoPageFormat();

  private RedoPageFormat() {}

  @Override
  public int pageBytes() {
    return PageLayout.PAGE_BYTES;
  }

  @Override
  public int spaceId(long pageId) {
    return PageId.space(pageId);
  }

  @Override
  public void parse(Batch batch, Visitor visitor) {
    BatchContent content = BatchContent.of(batch);
    for (BatchContent.Image image : content.images()) {
      visitor.change(
          new PageChange(
              image.pageId(),
              batch.endLsn(),
              true,
              batch.redo(),
              image.offset(),
              BatchContent.IMAGE_BYTES));
    }
    for (RedoGroup group : content.groups()) {
      group.visit(
          new RedoGroup.Visitor() {
            @Override
            public void page(long pageId, byte[] bytes, int offset, int length) {
              if (content.absentSpaceIds().contains(PageId.space(pageId))) {
                return;
              }
              boolean initializes = PageOps.beginsWithInit(bytes, offset, length);
              visitor.change(
                  new PageChange(pageId, group.endLsn(), initializes, bytes, offset, length));
            }

            @Override
            public void logical(int type, byte[] payload) {
              if (type == LogicalType.FILE_DROP.code()) {
                visitor.drop(LogicalPayload.spaceId(payload));
              }
            }

            @Override
            public void structureChange(long indexId) {
              // Readers latch their own trees.
            }
          });
    }
  }

  /** An image of a base copy may already have some of the changes that follow it in the log. */
  @Override
  public void apply(byte[] page, PageChange change) {
    if (change.initializes() && change.redo()[change.offset()] == BatchContent.IMAGE_CODE) {
      System.arraycopy(change.redo(), change.offset() + 1, page, 0, page.length);
    } else if (change.endLsn() > lsn(page)) {
      PageOps.apply(
          MemorySegment.ofArray(page),
          change.redo(),
          change.offset(),
          change.length(),
          change.endLsn());
    }
  }

  @Override
  public long lsn(byte[] page) {
    return PageBytes.lsn(MemorySegment.ofArray(page));
  }

  @Override
  public void seal(byte[] page) {
    PageBytes.seal(MemorySegment.ofArray(page));
  }

  @Override
  public boolean isValid(byte[] page, long pageId) {
    return page.length == PageLayout.PAGE_BYTES
        && PageBytes.defect(MemorySegment.ofArray(page), pageId) == null;
  }
}
