package io.polarj.logstore.protocol;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;

/** Runs a task on a loop at a fixed interval, from {@link #start} until {@link #close}. */
public final class Ticker implements AutoCloseable {
  private final EventLoop loop;
  private final long intervalNanos;
  private final Runnable task;
  private Timer timer = () -> {};
  private boolean closed;

  public Ticker(EventLoop loop, long intervalNanos, Runnable task) {
    this.loop = loop;
    this.intervalNanos = intervalNanos;
    this.task = task;
  }

  public void start() {
    if (!closed) {
      timer = loop.schedule(intervalNanos, this::run);
    }
  }

  private void run() {
    start();
    task.run();
  }

  @Override
  public void close() {
    closed = true;
    timer.cancel();
  }
}
