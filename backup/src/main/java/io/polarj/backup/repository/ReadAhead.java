package io.polarj.backup.repository;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;

/** Reads objects in order, with the next few in flight. One thread calls it. */
public final class ReadAhead<K, V> {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("backup-read-ahead").factory());

  public interface Reader<K, V> {
    V read(K key) throws IOException;
  }

  private final Iterator<K> keys;
  private final Reader<K, V> reader;
  private final ArrayDeque<FutureTask<V>> inFlight = new ArrayDeque<>();

  public ReadAhead(Iterable<K> keys, Reader<K, V> reader) {
    this.keys = keys.iterator();
    this.reader = reader;
  }

  public boolean hasNext() {
    return !inFlight.isEmpty() || keys.hasNext();
  }

  /** A failure is reported only by the call that reaches its object. */
  public V next() throws IOException {
    while (inFlight.size() < Workers.TRANSFERS && keys.hasNext()) {
      K key = keys.next();
      inFlight.add(new FutureTask<>(() -> reader.read(key)));
      THREADS.execute(inFlight.getLast());
    }
    try {
      return inFlight.remove().get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while reading the backup target");
    }
  }
}
