package io.polarj.pfs.polarswitch;

import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.RouteReply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The source of routes, normally {@code RouteSource.of(client)}. Called on the loop. */
@FunctionalInterface
public interface RouteSource {
  /** Returns a source that queries and watches PolarCtrl. */
  static RouteSource of(PolarCtrlClient client) {
    return new RouteSource() {
      @Override
      public CompletableFuture<RouteReply> routes(long volume, int firstChunk, int count) {
        return client.routes(volume, firstChunk, count);
      }

      @Override
      public Runnable watch(long volume, Consumer<RouteReply> changed) {
        return client.watchRoutes(volume, changed);
      }
    };
  }

  /**
   * Subscribes to route changes and returns an action that unsubscribes. By default nothing is
   * reported, and routes are fetched again when they turn out to be stale.
   */
  default Runnable watch(long volume, Consumer<RouteReply> changed) {
    return () -> {};
  }

  CompletableFuture<RouteReply> routes(long volume, int firstChunk, int count);
}
