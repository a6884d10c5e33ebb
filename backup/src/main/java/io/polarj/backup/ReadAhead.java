package io.polarj.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Reads objects in order, with the next few in flight. One thread calls it. */
final class ReadAhead {
  private final Repository repository;
  private final Iterator<String> keys;
  private final ArrayDeque<FutureTask<byte[]>> inFlight = new ArrayDeque<>();

  ReadAhead(Repository repository, Iterator<String> keys) {
    this.repository = repository;
    this.keys = keys;
  }

  /** A failure is reported only by the call that reaches its object. */
  byte[] next() throws IOException {
    while (inFlight.size() < Workers.TRANSFERS && keys.hasNext()) {
      String key = keys.next();
      inFlight.add(new FutureTask<>(() -> repository.read(key)));
      Thread.ofPlatform().daemon().name("backup-read-ahead").start(inFlight.getLast());
    }
    try {
      return inFlight.remove().get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while reading " + repository.location());
    }
  }
}
