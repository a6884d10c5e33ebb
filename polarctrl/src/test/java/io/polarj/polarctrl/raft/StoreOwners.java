package io.polarj.polarctrl.raft;

import static io.polarj.polarctrl.raft.StoreCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Plays PolarCtrl on each instance: acquires the store, and closes it when it has ended. */
final class StoreOwners implements AutoCloseable {
  private final StoreCluster cluster;
  private final Map<String, Thread> threads = new ConcurrentHashMap<>();
  private final Map<String, CtrlStore> owned = new ConcurrentHashMap<>();
  private final List<String> overlaps = new CopyOnWriteArrayList<>();

  /** The hosts that hear no majority of the storage hosts. */
  final Set<String> isolated = ConcurrentHashMap.newKeySet();

  /** The hosts whose PolarCtrl does not notice that its ownership has ended. */
  final Set<String> stalled = ConcurrentHashMap.newKeySet();

  StoreOwners(StoreCluster cluster) {
    this.cluster = cluster;
  }

  void start(String... hosts) {
    for (String host : hosts) {
      ReplicatedStore store = cluster.start(host, false);
      threads.put(host, Thread.ofPlatform().daemon().start(() -> compete(host, store)));
    }
  }

  private void compete(String host, ReplicatedStore replica) {
    StoreCandidate candidate =
        new StoreCandidate() {
          @Override
          public String name() {
            return host;
          }

          @Override
          public boolean isolated() {
            return isolated.contains(host);
          }

          @Override
          public void ownerSeen(String owner) {}
        };
    while (!Thread.currentThread().isInterrupted()) {
      try (CtrlStore store = replica.acquire(candidate)) {
        owned.put(host, store);
        while ((!store.ended() || stalled.contains(host))
            && !Thread.currentThread().isInterrupted()) {
          owned.forEach((other, theirs) -> {
            if (!other.equals(host) && store.current() && theirs.current() && store.current()) {
              overlaps.add(host + " and " + other);
            }
          });
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  void stop(String... hosts) {
    for (String host : hosts) {
      Thread thread = threads.remove(host);
      thread.interrupt();
      eventually().until(() -> !thread.isAlive());
      cluster.stop(host);
    }
  }

  /** Stops the host without a last message. */
  void crash(String host) {
    cluster.partition(host);
    stop(host);
    cluster.heal(host);
  }

  /** The host that answers clients, or null. */
  String current() {
    return owned.entrySet().stream()
        .filter(owner -> owner.getValue().current())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  String awaitOwner() {
    return eventually().until(this::current, Objects::nonNull);
  }

  String awaitOwnerOtherThan(String host) {
    return eventually().until(this::current, owner -> owner != null && !owner.equals(host));
  }

  CtrlStore storeOf(String host) {
    return owned.get(host);
  }

  CtrlStore store() {
    return storeOf(awaitOwner());
  }

  /** Repeats an idempotent write until it is confirmed, as a slow machine may cause elections. */
  void write(Consumer<CtrlStore> write) {
    eventually()
        .ignoreException(StoreException.class)
        .pollInSameThread()
        .untilAsserted(() -> write.accept(store()));
  }

  /** Asserts that no instance becomes the owner for several election timeouts. */
  void assertNoOwner() {
    eventually().until(() -> current() == null);
    eventually()
        .during(Duration.ofSeconds(3))
        .failFast(() -> assertThat(current()).isNull())
        .until(() -> true);
  }

  @Override
  public void close() {
    stop(threads.keySet().toArray(String[]::new));
    assertThat(overlaps).as("instances that answered at the same time").isEmpty();
  }
}
