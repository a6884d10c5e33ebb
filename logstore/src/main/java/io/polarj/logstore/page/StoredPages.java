package io.polarj.logstore.page;

import io.polarj.logstore.protocol.PageMessage;
import io.polarj.logstore.protocol.PageMessage.Copied;
import io.polarj.logstore.protocol.PageMessage.CopyPages;
import io.polarj.logstore.protocol.PageMessage.Image;
import io.polarj.platform.net.Link;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads ranges of stored pages: for peers, and to find damage in pages that no reader asks for. */
final class StoredPages {
  /** Further requests are refused, and the peers ask another server. */
  private static final int MAX_COPIES = 64;

  private final Pages pages;
  private final PendingChanges pending;
  private final PageBuilder builder;
  private final PageSettings settings;
  private int copies;
  private long nextScrubPageId;
  private boolean scrubbing;

  StoredPages(Pages pages, PendingChanges pending, PageBuilder builder, PageSettings settings) {
    this.pages = pages;
    this.pending = pending;
    this.builder = builder;
    this.settings = settings;
  }

  static Copied refusal(long requestId) {
    return new Copied(requestId, PageMessage.NO_LSN, 0, List.of());
  }

  void onCopy(Link peer, CopyPages request) {
    if (copies == MAX_COPIES) {
      peer.send(refusal(request.requestId()));
      return;
    }
    copies++;
    // Taken first, because a page that is read later can only be newer.
    long storedLsn = pending.storedLsn();
    read(
        request.firstPageId(),
        request.lastPageId(),
        settings.pagesPerCopy(),
        range -> {
          copies--;
          peer.send(
              range.damaged
                  ? refusal(request.requestId())
                  : new Copied(
                      request.requestId(),
                      storedLsn,
                      range.coveredPageId,
                      List.copyOf(range.images.values())));
        });
  }

  /** Verifies the next few pages. The next checkpoint round repairs those that are damaged. */
  void scrub() {
    if (scrubbing || settings.scrubPagesPerTick() == 0) {
      return;
    }
    scrubbing = true;
    read(
        nextScrubPageId,
        Long.MAX_VALUE,
        Math.clamp(
            Math.ceilDiv(pages.count(), settings.scrubPassTicks()),
            settings.scrubPagesPerTick(),
            Integer.MAX_VALUE),
        range -> {
          scrubbing = false;
          nextScrubPageId = range.coveredPageId == Long.MAX_VALUE ? 0 : range.coveredPageId + 1;
        });
  }

  private static final class Range {
    final Map<Long, Image> images = new TreeMap<>();
    long coveredPageId;
    boolean damaged;
  }

  private void read(long firstPageId, long lastPageId, int maxCount, Consumer<Range> done) {
    pages.list(
        firstPageId,
        lastPageId,
        maxCount,
        pageIds -> {
          Range range = new Range();
          range.coveredPageId = pageIds.size() < maxCount ? lastPageId : pageIds.getLast();
          Fanout.run(
              pageIds,
              settings.concurrentWrites(),
              (pageId, next) ->
                  pages.read(
                      pageId,
                      image -> {
                        image.ifPresent(page -> {
                          range.damaged |= !builder.verify(pageId, page);
                          range.images.put(pageId, new Image(pageId, page));
                        });
                        next.run();
                      }),
              () -> done.accept(range));
        });
  }
}
