package io.polarj.logstore.page;

import io.polarj.logstore.protocol.PageMessage.Outcome;
import io.polarj.platform.Invariant;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Applies pending changes to the stored pages, in rounds. A round brings every changed or damaged
 * page to a target LSN, records that LSN and forgets the changes. It can be repeated after a crash.
 * One round runs at a time, and nothing else writes pages meanwhile.
 */
final class PageCheckpointer {
  private final PageFormat format;
  private final Pages pages;
  private final PendingChanges pending;
  private final PageBuilder builder;
  private final int concurrentWrites;

  /** The dropped tablespaces that this round has removed ahead of its checkpoint. */
  private final Set<Integer> discarded = new TreeSet<>();

  private PageStore.Checkpoint last;
  private boolean running;
  private boolean complete;
  private boolean lastRoundFailed;

  PageCheckpointer(
      PageFormat format,
      Pages pages,
      PendingChanges pending,
      PageBuilder builder,
      PageSettings settings,
      PageStore.Checkpoint last) {
    this.last = last;
    this.format = format;
    this.pages = pages;
    this.pending = pending;
    this.builder = builder;
    this.concurrentWrites = settings.concurrentWrites();
  }

  /** The durable checkpoint. */
  PageStore.Checkpoint last() {
    return last;
  }

  boolean isRunning() {
    return running;
  }

  /** Whether the checkpoint cannot advance at present. A drop later in the log can end that. */
  boolean isBlocked() {
    return pages.isOutOfSpace() || lastRoundFailed;
  }

  /**
   * Frees the tablespaces that were dropped below the horizon, for a round that waits for space. No
   * node reads them any more, and the next round's target is after their drops.
   */
  void discardDropped(long horizonLsn) {
    Set<Integer> dropped = pending.droppedSpaceIdsUpTo(horizonLsn);
    dropped.removeAll(discarded);
    if (discarded.addAll(dropped)) {
      pages.discard(dropped);
    }
  }

  /**
   * Runs a round up to the last batch boundary that is not after the horizon.
   *
   * @param lastPageId the store has the pages up to this ID. The changes of the others are
   *     forgotten, and unless the store has all pages, its checkpoint stays unseeded.
   * @param done receives false if a changed page was damaged and no peer could supply it
   */
  void run(long horizonLsn, long lastPageId, Consumer<Boolean> done) {
    Invariant.check(!running, "PageCheckpointer", "two rounds overlap");
    running = true;
    complete = true;
    long targetLsn = pending.boundaryAtOrBelow(horizonLsn);
    Set<Long> changed = pending.pageIdsUpTo(targetLsn);
    Set<Integer> dropped = pending.droppedSpaceIdsUpTo(targetLsn);
    Predicate<Long> obsolete = id -> id > lastPageId || dropped.contains(format.spaceId(id));
    builder.damagedPageIds().removeIf(obsolete);
    Set<Long> pageIds = new TreeSet<>(changed);
    pageIds.removeIf(obsolete);
    pageIds.addAll(builder.damagedPageIds());
    Fanout.run(
        pageIds,
        concurrentWrites,
        (pageId, next) -> update(pageId, targetLsn, changed.contains(pageId), next),
        () -> {
          if (!complete) {
            finish(done);
            return;
          }
          dropped.addAll(discarded);
          var checkpoint = new PageStore.Checkpoint(targetLsn, lastPageId == Long.MAX_VALUE);
          pages.checkpoint(
              checkpoint,
              dropped,
              () -> {
                last = checkpoint;
                pending.markStored(targetLsn);
                finish(done);
              });
        });
  }

  private void update(long pageId, long targetLsn, boolean changed, Runnable next) {
    if (discarded.contains(format.spaceId(pageId))) {
      next.run();
      return;
    }
    builder.build(
        pageId,
        targetLsn,
        version -> {
          if (version.outcome() == Outcome.UNAVAILABLE) {
            complete &= !changed;
            next.run();
            return;
          }
          Runnable repaired =
              () -> {
                builder.damagedPageIds().remove(pageId);
                next.run();
              };
          if (version.outcome() == Outcome.ABSENT || version.isStored()) {
            repaired.run();
          } else {
            pages.write(pageId, version.page(), repaired);
          }
        });
  }

  private void finish(Consumer<Boolean> done) {
    running = false;
    lastRoundFailed = !complete;
    discarded.clear();
    done.accept(complete);
  }
}
