package io.polarj.replication.shipping;

import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.replication.shipping.ShippingMessage.CopyPlan;
import io.polarj.replication.shipping.ShippingMessage.Pages;
import java.util.ArrayDeque;

/** The progress of a base copy through the files of its plan. */
final class CopyCursor {
  private final Checkpoint checkpoint;
  private final ArrayDeque<BaseCopy.DataFile> files;
  private final long totalPages;
  private long copiedPages;
  private long nextPage;
  private DatabasePosition newest;

  CopyCursor(CopyPlan plan) {
    checkpoint = plan.checkpoint();
    files = new ArrayDeque<>(plan.files());
    totalPages = files.stream().mapToLong(CopyCursor::pages).sum();
    newest = DatabasePosition.of(checkpoint, checkpoint.timelines(), checkpoint.lsn());
  }

  /** A file that is still empty is copied as one unused page, so that it exists. */
  private static long pages(BaseCopy.DataFile file) {
    return Math.max(1, file.pages());
  }

  Checkpoint checkpoint() {
    return checkpoint;
  }

  /** The position of the newest page copied. */
  DatabasePosition newest() {
    return newest;
  }

  boolean finished() {
    return files.isEmpty();
  }

  long pageId() {
    return PageId.of(files.getFirst().spaceId(), (int) nextPage);
  }

  int count() {
    return (int) Math.min(ShippingMessage.MAX_PAGES, pages(files.getFirst()) - nextPage);
  }

  void advance(Pages reply) {
    long filePages = pages(files.getFirst());
    long step = reply.bytes().length == 0 ? filePages - nextPage : count();
    newest = reply.newest();
    copiedPages += step;
    nextPage += step;
    if (nextPage == filePages) {
      files.removeFirst();
      nextPage = 0;
    }
  }

  long copiedBytes() {
    return copiedPages * PageLayout.PAGE_BYTES;
  }

  long totalBytes() {
    return totalPages * PageLayout.PAGE_BYTES;
  }
}
