package io.polarj.logstore.page;

import io.polarj.logstore.protocol.PageMessage.Copied;
import io.polarj.platform.clock.Clock;

/**
 * Fills an empty store from the peers, in the order of page IDs. Between two copies, a checkpoint
 * round applies the log to the pages copied so far. The server therefore holds back neither the log
 * nor memory for the duration of the whole transfer.
 *
 * <p>A copy is usable if its source has stored at least as much redo as this server, because the
 * rounds have discarded the earlier changes of pages that were still to be copied.
 *
 * <p>At each checkpoint, the store has all pages up to its highest one as of that LSN, and the log
 * nodes hold the later redo. A restart resumes from there.
 */
final class Seeder {
  /** The page server's part. */
  interface Host {
    /** Starts to read the log at the first source's stored LSN, or at the checkpoint. */
    void follow(long lsn);

    /** A round has ended. After the last, the checkpoint is seeded. */
    void checkpointed();
  }

  private final Pages pages;
  private final PendingChanges pending;
  private final PeerPages peers;
  private final PageCheckpointer checkpointer;
  private final PageSettings settings;
  private final Clock clock;
  private final Host host;
  private long memberEpoch = -1;
  private long coveredPageId = -1;
  private long copiedPages;
  private long sourceLsn;
  private long lastRoundNanos;

  /** The step that waits for the next tick, or null. */
  private Runnable retry;

  Seeder(
      Pages pages,
      PendingChanges pending,
      PeerPages peers,
      PageCheckpointer checkpointer,
      PageSettings settings,
      Clock clock,
      Host host) {
    this.pages = pages;
    this.pending = pending;
    this.peers = peers;
    this.checkpointer = checkpointer;
    this.settings = settings;
    this.clock = clock;
    this.host = host;
  }

  /**
   * Starts once the server is a member. The log nodes of that epoch hold the redo for it, and those
   * of earlier epochs ignore the progress of any source that knows the epoch.
   */
  void start(long epoch) {
    if (memberEpoch < 0) {
      memberEpoch = epoch;
      pending.startAt(checkpointer.last().lsn());
      coveredPageId = pages.lastPageId();
      copiedPages = pages.count();
      lastRoundNanos = clock.nanoTime();
      if (coveredPageId >= 0) {
        host.follow(checkpointer.last().lsn());
      }
      copyNext();
    }
  }

  long copiedPages() {
    return copiedPages;
  }

  void tick() {
    Runnable step = retry;
    retry = null;
    if (step != null) {
      step.run();
    }
  }

  private void copyNext() {
    peers.copy(
        memberEpoch,
        coveredPageId + 1,
        Long.MAX_VALUE,
        reply -> reply.storedLsn() >= pending.storedLsn(),
        reply -> reply.ifPresentOrElse(this::store, () -> retry = this::copyNext));
  }

  private void store(Copied copy) {
    if (coveredPageId < 0) {
      host.follow(copy.storedLsn());
    }
    Fanout.run(
        copy.images(),
        settings.concurrentWrites(),
        (image, next) -> pages.write(image.pageId(), image.page(), next),
        () -> {
          coveredPageId = copy.coveredPageId();
          copiedPages += copy.images().size();
          sourceLsn = copy.storedLsn();
          catchUp();
        });
  }

  private void catchUp() {
    boolean last = coveredPageId == Long.MAX_VALUE;
    // Without new redo, a round still saves the progress.
    boolean due = last || clock.nanoTime() - lastRoundNanos >= settings.checkpointNanos();
    if (!due && pending.boundaryAtOrBelow(sourceLsn) == checkpointer.last().lsn()) {
      copyNext();
      return;
    }
    checkpointer.run(
        sourceLsn,
        coveredPageId,
        complete -> {
          lastRoundNanos = clock.nanoTime();
          host.checkpointed();
          if (!complete) {
            retry = this::catchUp;
          } else if (!last) {
            copyNext();
          }
        });
  }
}
