package io.polarj.engine.instance;

import io.polarj.engine.lsm.cold.ColdStore;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** A cold store in the heap that can be out of service. */
final class MemoryColdStore implements ColdStore {
  final Map<String, byte[]> objects = new ConcurrentHashMap<>();
  volatile boolean down;
  volatile Runnable afterPut = () -> {};

  private final Semaphore stalledRequests = new Semaphore(0);
  private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);

  /** Like a hung mount: requests ignore interrupts and closing. */
  void stall() {
    resumed = new CompletableFuture<>();
  }

  /** Waits for one more request to stall. */
  void awaitStalledRequest() {
    stalledRequests.acquireUninterruptibly();
  }

  void resume() {
    down = false;
    resumed.complete(null);
  }

  @Override
  public void prepare() throws IOException {
    if (!resumed.isDone()) {
      stalledRequests.release();
      resumed.join();
    }
    if (down) {
      throw new IOException("the store is down");
    }
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    prepare();
    objects.put(name, content);
    afterPut.run();
  }

  @Override
  public byte[] get(String name) throws IOException {
    prepare();
    return objects.get(name);
  }
}
