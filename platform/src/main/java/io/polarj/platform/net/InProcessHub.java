package io.polarj.platform.net;

import io.polarj.platform.loop.EventLoop;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The listeners in one JVM, shared by the {@link InProcessNetwork}s of its nodes. */
public final class InProcessHub {
  record Listener(InProcessNetwork owner, EventLoop loop, MessageHandler handler) {}

  private final Map<Address, Listener> listeners = new ConcurrentHashMap<>();
  private final AtomicInteger links = new AtomicInteger();

  void add(Address address, Listener listener) {
    if (listeners.putIfAbsent(address, listener) != null) {
      throw new IllegalStateException("address " + address + " is in use in this process");
    }
  }

  void remove(InProcessNetwork owner) {
    listeners.values().removeIf(listener -> listener.owner() == owner);
  }

  Listener find(Address address) {
    return listeners.get(address);
  }

  Address nameOfNewLink() {
    return new Address("in-process", links.incrementAndGet());
  }
}
