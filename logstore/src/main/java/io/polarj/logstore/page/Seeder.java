package io.polarj.logstore.page;

import io.polarj.logstore.protocol.PageMessage.Copied;

/**
 * Fills an empty store from the peers, in the order of page IDs. Between two copies, a checkpoint
 * round applies the log to the pages copied so far. The server therefore holds back neither the log
 * nor memory for the duration of the whole transfer.
 *
 * <p>A copy is usable if its source has stored at least as much redo as this server, because the
 * rounds have discarded the earlier changes of pages that were still to be copied.
 */
final class Seeder {
  /** The page server's part. */
  interface Host {
    /** Starts to read the log at the LSN, which is the first source's stored LSN. */
    void follow(long lsn);

    /** A round has ended. After the last, the checkpoint is seeded. */
    void checkpointed();
  }

  private final Pages pages;
  private final PendingChanges pending;
  private final PeerPages peers;
  private final Checkpointer checkpointer;
  private final int concurrentWrites;
  private final Host host;
  private long memberEpoch = -1;
  private long coveredPageId = -1;
  private long copiedPages;
  private long sourceLsn;

  /** The step that waits for the next tick, or null. */
  private Runnable retry;

  Seeder(
      Pages pages,
      PendingChanges pending,
      PeerPages peers,
      Checkpointer checkpointer,
      PageSettings settings,
      Host host) {
    this.pages = pages;
    this.pending = pending;
    this.peers = peers;
    this.checkpointer = checkpointer;
    this.concurrentWrites = settings.concurrentWrites();
    this.host = host;
  }

  /**
   * Starts once the server is a member. The log nodes of that epoch hold the redo for it, and those
   * of earlier epochs ignore the progress of any source that knows the epoch. An interrupted
   * transfer starts again, because its pages may be of any age.
   */
  void start(long epoch) {
    if (memberEpoch < 0) {
      memberEpoch = epoch;
      pending.startAt(checkpointer.last().lsn());
      pages.clear(this::copyNext);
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
        concurrentWrites,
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
    if (!last && pending.boundaryAtOrBelow(sourceLsn) == checkpointer.last().lsn()) {
      copyNext();
      return;
    }
    checkpointer.run(
        sourceLsn,
        coveredPageId,
        complete -> {
          host.checkpointed();
          if (!complete) {
            retry = this::catchUp;
          } else if (!last) {
            copyNext();
          }
        });
  }
}
