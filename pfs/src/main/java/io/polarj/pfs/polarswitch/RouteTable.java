package io.polarj.pfs.polarswitch;

import io.polarj.platform.loop.EventLoop;
import io.polarj.polarctrl.protocol.ChunkRoute;
import io.polarj.polarctrl.protocol.RouteReply;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the routes of a volume's chunks. Missing or stale routes are fetched in batches of
 * consecutive chunks. Cached routes are kept while PolarCtrl is unreachable. Confined to the
 * switch's loop.
 */
final class RouteTable {
  private static final Logger LOG = LoggerFactory.getLogger(RouteTable.class);
  private static final int BATCH_CHUNKS = 256;
  private static final long MIN_REFRESH_INTERVAL_NANOS = 200_000_000L;

  private final EventLoop loop;
  private final RouteSource source;
  private final long volume;
  private final LongConsumer newSize;
  private final TreeMap<Integer, Route> routes = new TreeMap<>();
  private final TreeSet<Integer> fetching = new TreeSet<>();
  private final TreeMap<Integer, Long> lastFetchNanos = new TreeMap<>();
  private final TreeMap<Integer, Long> lastDoubtNanos = new TreeMap<>();
  private boolean unreachable;

  RouteTable(EventLoop loop, RouteSource source, long volume, LongConsumer newSize) {
    this.loop = loop;
    this.source = source;
    this.volume = volume;
    this.newSize = newSize;
  }

  /** Returns the route, or null if it is unknown, in which case it is fetched. */
  Route find(int chunk) {
    Route route = routes.get(chunk);
    if (route == null) {
      refresh(chunk);
    }
    return route;
  }

  /**
   * Records that a ChunkServer did not reply for a chunk. Its other chunks have probably elected
   * new leaders too, so their requests need not each wait for a timeout.
   */
  void silent(int chunk, int node) {
    long now = loop.clock().nanoTime();
    Route route = routes.get(chunk);
    if (route != null) {
      route.silent(node, now);
    }
    Long before = lastDoubtNanos.get(node);
    if (before == null || now - before >= MIN_REFRESH_INTERVAL_NANOS) {
      lastDoubtNanos.put(node, now);
      routes.values().forEach(other -> other.doubt(node));
    }
    refresh(chunk);
  }

  /** Fetches the route again, subject to a rate limit. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback only posts to the loop.
  void refresh(int chunk) {
    int batch = chunk / BATCH_CHUNKS;
    long now = loop.clock().nanoTime();
    Long before = lastFetchNanos.get(batch);
    boolean tooSoon = before != null && now - before < MIN_REFRESH_INTERVAL_NANOS;
    if (tooSoon || !fetching.add(batch)) {
      return;
    }
    lastFetchNanos.put(batch, now);
    source
        .routes(volume, batch * BATCH_CHUNKS, BATCH_CHUNKS)
        .whenComplete((reply, error) -> loop.execute(() -> answered(batch, reply, error)));
  }

  void take(RouteReply reply) {
    long now = loop.clock().nanoTime();
    newSize.accept(reply.volume().sizeBytes());
    for (ChunkRoute found : reply.routes()) {
      Route known = routes.get(found.chunk());
      if (known == null) {
        routes.put(found.chunk(), new Route(found.members(), found.leader()));
      } else {
        known.update(found.members(), found.leader(), now);
      }
    }
  }

  private void answered(int batch, RouteReply reply, Throwable error) {
    fetching.remove(batch);
    if (error == null) {
      unreachable = false;
      take(reply);
    } else if (!unreachable) {
      unreachable = true;
      LOG.warn(
          "Could not refresh the routes of volume {}; keeping the cached routes: {}",
          volume,
          error.getMessage());
    }
  }
}
