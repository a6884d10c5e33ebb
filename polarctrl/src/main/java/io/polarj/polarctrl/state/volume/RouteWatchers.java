package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.protocol.ChunkRoute;
import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.RouteRequest;
import io.polarj.polarctrl.protocol.WatchRoutes;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The subscribers to changes of a volume's routes or files. A subscription expires unless it is
 * renewed. Notifications are best-effort: they only save polling.
 */
public final class RouteWatchers {
  private record Watcher(Consumer<CtrlReply> reply, boolean files, long endNanos) {}

  private final long leaseNanos;
  private final TreeMap<Long, TreeMap<Long, Watcher>> byVolume = new TreeMap<>();
  private final TreeSet<ChunkId> changed = new TreeSet<>();

  public RouteWatchers(long leaseNanos) {
    this.leaseNanos = leaseNanos;
  }

  public void watch(WatchRoutes request, Consumer<CtrlReply> reply, long nowNanos) {
    byVolume
        .computeIfAbsent(request.volume(), id -> new TreeMap<>())
        .put(request.requestId(), new Watcher(reply, request.files(), nowNanos + leaseNanos));
  }

  /** Notifies at once. {@code volume} is null if it was deleted. */
  public void filesChanged(Volume volume) {
    if (volume != null) {
      publish(volume, List.of(), Watcher::files);
    }
  }

  public void changed(ChunkId chunk) {
    if (byVolume.containsKey(chunk.volume())) {
      changed.add(chunk);
    }
  }

  /** Sends the changes since the previous call. */
  public void tick(VolumeTable volumes, long nowNanos) {
    byVolume
        .values()
        .forEach(
            watchers -> watchers.values().removeIf(watcher -> nowNanos - watcher.endNanos() >= 0));
    byVolume.values().removeIf(TreeMap::isEmpty);
    List<ChunkRoute> routes = new ArrayList<>();
    List<ChunkId> partial = new ArrayList<>();
    while (!changed.isEmpty()) {
      ChunkId chunk = changed.pollFirst();
      if (volumes.created(chunk)) {
        routes.add(volumes.route(chunk));
      } else if (volumes.has(chunk)) {
        partial.add(chunk); // It is announced once the volume's size covers it.
      }
      boolean last = changed.isEmpty() || changed.first().volume() != chunk.volume();
      if (last || routes.size() == RouteRequest.MAX_COUNT) {
        Volume volume = volumes.find(chunk.volume());
        if (volume != null && !routes.isEmpty()) {
          publish(volume, routes, watcher -> true);
        }
        routes.clear();
      }
    }
    changed.addAll(partial);
  }

  private void publish(Volume volume, List<ChunkRoute> routes, Predicate<Watcher> filter) {
    byVolume
        .getOrDefault(volume.info.id(), new TreeMap<>())
        .forEach((id, watcher) -> {
          if (filter.test(watcher)) {
            watcher.reply().accept(new RouteReply(id, volume.info, routes));
          }
        });
  }
}
