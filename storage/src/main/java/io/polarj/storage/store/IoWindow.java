package io.polarj.storage.store;

import io.polarj.platform.disk.IoCallback;
import java.io.IOException;

/**
 * Runs numbered requests with bounded concurrency. After an error it starts no more, and reports
 * that error once the others have ended. Confined to one event loop.
 */
final class IoWindow {
  @FunctionalInterface
  interface Request {
    void start(int number, IoCallback done);
  }

  private final int count;
  private final int width;
  private final Request request;
  private final IoCallback done;
  private int started;
  private int inFlight;
  private boolean starting;
  private IOException failure;

  private IoWindow(int count, int width, Request request, IoCallback done) {
    this.count = count;
    this.width = width;
    this.request = request;
    this.done = done;
  }

  static void run(int count, int width, Request request, IoCallback done) {
    new IoWindow(count, width, request, done).fill();
  }

  private void fill() {
    starting = true;
    while (failure == null && started < count && inFlight < width) {
      inFlight++;
      request.start(started++, this::ended);
    }
    starting = false;
    if (inFlight == 0) {
      done.completed(failure);
    }
  }

  private void ended(IOException error) {
    inFlight--;
    if (failure == null) {
      failure = error;
    }
    if (!starting) {
      fill();
    }
  }
}
