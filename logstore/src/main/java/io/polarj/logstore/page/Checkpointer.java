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
final class Checkpointer {
  private final PageFormat format;
  private final Pages pages;
  private final PendingChanges pending;
  private final PageBuilder builder;
  private final int concurrentWrites;
  private PageStore.Checkpoint last;
  private boolean running;
  private boolean complete;

  Checkpointer(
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

  /**
   * Runs a round up to the last batch boundary that is not after the horizon.
   *
   * @param lastPageId the store has the pages up to this ID. The changes of the others are
   *     forgotten, and unless the store has all pages, its checkpoint stays unseeded.
   * @param done receives false if a changed page was damaged and no peer could supply it
   */
  void run(long horizonLsn, long lastPageId, Consumer<Boolean> done) {
    Invariant.check(!running, "Checkpointer", "two rounds overlap");
    running = true;
    complete = true;
    long targetLsn = pending.boundaryAtOrBelow(horizonLsn);
    PendingChanges.Effects effects = pending.effectsUpTo(targetLsn);
    Set<Integer> dropped = effects.droppedSpaceIds();
    Predicate<Long> obsolete = id -> id > lastPageId || dropped.contains(format.spaceId(id));
    builder.damagedPageIds().removeIf(obsolete);
    Set<Long> pageIds = new TreeSet<>(effects.pageIds());
    pageIds.removeIf(obsolete);
    pageIds.addAll(builder.damagedPageIds());
    Fanout.run(
        pageIds,
        concurrentWrites,
        (pageId, next) -> update(pageId, targetLsn, effects.pageIds().contains(pageId), next),
        () -> {
          if (!complete) {
            finish(done);
            return;
          }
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
    done.accept(complete);
  }
}
