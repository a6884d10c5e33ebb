package io.polarj.server.role;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.ServiceInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically reports a node's state to PolarCtrl, for {@code polarj status}. An unreachable
 * PolarCtrl does not affect the node.
 */
public final class Reporter implements AutoCloseable {
  /** The detail with the code of the highest {@link FormatLevel} that a service reads. */
  public static final String MAX_FORMAT_LEVEL = "max_format_level";

  private static final Logger LOG = LoggerFactory.getLogger(Reporter.class);
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private final EventLoop loop;
  private final PolarCtrlClient client;
  private final long clusterId;
  private final Supplier<List<ServiceInfo>> state;
  private volatile boolean closed;
  private volatile Timer timer;

  public Reporter(
      EventLoop loop, PolarCtrlClient client, long clusterId, Supplier<List<ServiceInfo>> state) {
    this.loop = loop;
    this.client = client;
    this.clusterId = clusterId;
    this.state = state;
    schedule(0);
  }

  /** Must run off the loop, because collecting some states waits for the loop. */
  private void report() {
    if (closed) {
      return;
    }
    try {
      var _ =
          CompletableFuture.allOf(
                  state.get().stream()
                      .map(service -> client.heartbeat(clusterId, withFormatLevel(service)))
                      .toArray(CompletableFuture<?>[]::new))
              .whenComplete((reply, error) -> schedule(INTERVAL_NANOS));
    } catch (Throwable e) { // the failure may be transient, so keep reporting
      LOG.warn("cannot report this node's state to PolarCtrl: {}", e.toString());
      schedule(INTERVAL_NANOS);
    }
  }

  /** A report about another cluster already has the detail. */
  private static ServiceInfo withFormatLevel(ServiceInfo service) {
    Map<String, String> details = new TreeMap<>(service.details());
    details.putIfAbsent(MAX_FORMAT_LEVEL, String.valueOf(FormatLevel.NEWEST.code()));
    return new ServiceInfo(
        service.name(),
        service.kind(),
        service.incarnation(),
        service.address(),
        service.replicationPort(),
        service.volume(),
        service.durableLsn(),
        service.appliedLsn(),
        service.epoch(),
        service.state(),
        details);
  }

  /** Release 0.2 reports no level. */
  public static FormatLevel maxFormatLevel(Map<String, String> details) {
    return FormatLevel.ofPeer(Integer.parseInt(details.getOrDefault(MAX_FORMAT_LEVEL, "0")));
  }

  private void schedule(long delayNanos) {
    if (!closed) {
      timer = loop.schedule(delayNanos, () -> Thread.startVirtualThread(this::report));
    }
  }

  @Override
  public void close() {
    closed = true;
    loop.execute(() -> {
      if (timer != null) {
        timer.cancel();
      }
    });
  }
}
