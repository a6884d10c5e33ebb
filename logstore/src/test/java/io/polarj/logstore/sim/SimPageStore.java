package io.polarj.logstore.sim;

import io.polarj.logstore.page.PageStore;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Page storage whose requests take random time, and whose unflushed writes a crash may drop. */
final class SimPageStore implements PageStore {
  private final RandomStream random;
  private final NavigableMap<Long, byte[]> durable = new TreeMap<>();
  private final NavigableMap<Long, byte[]> current = new TreeMap<>();
  private Checkpoint last;
  private EventLoop loop;
  private long latencyNanos;
  private boolean full;

  SimPageStore(RandomStream random, Checkpoint last) {
    this.random = random;
    this.last = last;
  }

  void attach(EventLoop newLoop) {
    loop = newLoop;
  }

  void latency(long nanos) {
    latencyNanos = nanos;
  }

  void full(boolean now) {
    full = now;
  }

  void crash() {
    current.forEach((id, page) -> {
      if (random.chance(0.5) && (last.seeded() || durable.containsKey(id))) {
        durable.put(id, page);
      }
    });
    current.clear();
    current.putAll(durable);
  }

  void damageSomePage() {
    if (!current.isEmpty()) {
      damage(List.copyOf(current.keySet()).get(random.nextInt(current.size())));
    }
  }

  void damage(long pageId) {
    byte[] page = current.get(pageId).clone();
    if (random.chance(0.3)) {
      Arrays.fill(page, (byte) 0);
    } else {
      page[random.nextInt(page.length)]++;
    }
    current.put(pageId, page);
    durable.put(pageId, page);
  }

  /** The pages that are damaged now, or could be after a crash. */
  List<Long> damagedPageIds() {
    return Stream.concat(current.entrySet().stream(), durable.entrySet().stream())
        .filter(page -> !ModelFormat.INSTANCE.isValid(page.getValue(), page.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  Set<Long> pageIds() {
    return current.keySet();
  }

  @Override
  public Checkpoint lastCheckpoint() {
    return last;
  }

  @Override
  public void read(long pageId, Completion<Optional<byte[]>> done) {
    later(() -> {
      Optional<byte[]> page = Optional.ofNullable(current.get(pageId)).map(byte[]::clone);
      later(() -> done.completed(page, null));
    });
  }

  @Override
  public void write(long pageId, byte[] page, IoCallback done) {
    change(() -> current.put(pageId, page.clone()), done);
  }

  @Override
  public void list(long firstPageId, long lastPageId, int maxCount, Completion<List<Long>> done) {
    later(() -> {
      Set<Long> ids = current.subMap(firstPageId, true, lastPageId, true).keySet();
      done.completed(ids.stream().limit(maxCount).toList(), null);
    });
  }

  @Override
  public void checkpoint(Checkpoint checkpoint, Set<Integer> droppedSpaceIds, IoCallback done) {
    change(
        () -> {
          current
              .keySet()
              .removeIf(id -> droppedSpaceIds.contains(ModelFormat.INSTANCE.spaceId(id)));
          durable.clear();
          durable.putAll(current);
          last = checkpoint;
        },
        done);
  }

  @Override
  public void discard(Set<Integer> droppedSpaceIds, IoCallback done) {
    later(() -> {
      Predicate<Long> dropped = id -> droppedSpaceIds.contains(ModelFormat.INSTANCE.spaceId(id));
      current.keySet().removeIf(dropped);
      durable.replaceAll((id, page) -> dropped.test(id) ? new byte[page.length] : page);
      later(() -> done.completed(null));
    });
  }

  @Override
  public long pageCount() {
    return current.size();
  }

  @Override
  public long lastPageId() {
    return current.isEmpty() ? -1 : current.lastKey();
  }

  private void change(Runnable effect, IoCallback done) {
    later(() -> {
      IOException error = full ? new NoSpaceException("the disk is full") : null;
      if (error == null) {
        effect.run();
      }
      later(() -> done.completed(error));
    });
  }

  private void later(Runnable task) {
    loop.schedule(1 + random.nextLong(1 + latencyNanos), task);
  }
}
