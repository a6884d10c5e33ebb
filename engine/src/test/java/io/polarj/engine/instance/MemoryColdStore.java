package io.polarj.engine.instance;

import io.polarj.engine.lsm.ColdStore;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A cold store in the heap that can be out of service. */
final class MemoryColdStore implements ColdStore {
  final Map<String, byte[]> objects = new ConcurrentHashMap<>();
  volatile boolean down;
  volatile Runnable afterPut = () -> {};

  @Override
  public void prepare() throws IOException {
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
