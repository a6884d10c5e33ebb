package io.polarj.storage.chunkserver;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Network;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.NodeMetrics;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces a ChunkServer whose disk was refused or cannot be opened. It serves nothing and leaves
 * the disk untouched, but reports the reason to PolarCtrl, so that the node shows as FAILED rather
 * than unreachable. Confined to one event loop.
 */
public final class RefusedDisk {
  private final ChunkServerConfig config;
  private final EventLoop loop;
  private final Network network;
  private final long incarnation;
  private final String reason;
  private final List<Link> controllers = new ArrayList<>();
  private Timer reporting;
  private long beat;
  private boolean closed;

  /**
   * Creates the reporter.
   *
   * @param incarnation differs between starts of the node
   */
  public RefusedDisk(
      ChunkServerConfig config, EventLoop loop, Network network, long incarnation, String reason) {
    this.config = config;
    this.loop = loop;
    this.network = network;
    this.incarnation = incarnation;
    this.reason = reason;
  }

  public void start() {
    for (Address controller : config.controllers()) {
      controllers.add(network.connect(controller, (from, message) -> {}));
    }
    report();
  }

  public void close() {
    closed = true;
    if (reporting != null) {
      reporting.cancel();
    }
  }

  private void report() {
    if (closed) {
      return;
    }
    beat++;
    NodeHeartbeat heartbeat =
        new NodeHeartbeat(
            config.clusterId(),
            config.node(),
            incarnation,
            beat,
            config.address(),
            config.failureDomain(),
            DiskState.FAILED,
            reason,
            0,
            0,
            0,
            Integer.MAX_VALUE,
            List.of(),
            NodeMetrics.NONE);
    controllers.forEach(link -> link.send(heartbeat));
    reporting = loop.schedule(config.heartbeatMillis() * 1_000_000L, this::report);
  }
}
