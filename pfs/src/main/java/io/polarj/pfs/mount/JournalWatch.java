package io.polarj.pfs.mount;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import java.util.concurrent.Executor;

/**
 * Schedules the journal polls of a read-only mount: after each change notification ({@link
 * FileNews}), and once a second in case one is lost. One poll runs at a time, on another thread.
 * Confined to the loop, with which it ends.
 */
final class JournalWatch {
  static final long POLL_INTERVAL_NANOS = 1_000_000_000L;

  private final EventLoop loop;
  private final Executor threads;
  private final Runnable poll;
  private boolean polling;
  private boolean heard;
  private Timer next;

  JournalWatch(EventLoop loop, Executor threads, Runnable poll) {
    this.loop = loop;
    this.threads = threads;
    this.poll = poll;
  }

  void start() {
    next = loop.schedule(POLL_INTERVAL_NANOS, this::poll);
  }

  /** Called for a change notification. */
  void heard() {
    if (polling) {
      heard = true; // the current poll may have started before the change
    } else {
      next.cancel();
      poll();
    }
  }

  private void poll() {
    polling = true;
    heard = false;
    threads.execute(() -> {
      try {
        poll.run();
      } finally {
        loop.execute(this::polled);
      }
    });
  }

  private void polled() {
    polling = false;
    if (heard) {
      poll();
    } else {
      start();
    }
  }
}
