package io.polarj.verify.workload;

import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.StartException;
import io.polarj.server.node.NodeRow;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** Samples what {@code polarj status} would report, four times a second. */
final class StatusWatch implements Workload {
  private static final Duration INTERVAL = Duration.ofMillis(250);

  record Sample(long nanos, boolean writable) {}

  private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private volatile List<NodeRow> nodes = List.of();
  private volatile boolean closed;

  StatusWatch(Path data, TopologyConnection topology) {
    thread = Thread.ofPlatform().daemon().name("status-watch").start(() -> run(data, topology));
  }

  private void run(Path data, TopologyConnection topology) {
    try (RemoteCtrl remote = RemoteCtrl.open(data)) {
      while (!closed) {
        try {
          nodes = NodeRow.of(topology.view(), remote.ctrl().status().services());
        } catch (IOException | StartException _) {
          nodes = List.of(); // The command exits with 1 in this case too.
        }
        samples.add(new Sample(System.nanoTime(), writable()));
        Waits.pause(INTERVAL);
      }
    }
  }

  boolean writable() {
    return nodes.stream().anyMatch(NodeRow::takesWrites);
  }

  /** A detail of the primary, such as {@code archive_error}. */
  Optional<String> detail(String name) {
    return nodes.stream().findFirst().map(primary -> primary.details().get(name));
  }

  void await(String failure, BooleanSupplier condition) {
    Waits.until(() -> failure + "; status: " + this, condition);
  }

  void awaitArchived(long lsn) {
    await(
        "the archive does not catch up",
        () -> detail("archived_lsn").map(Long::valueOf).orElse(0L) >= lsn);
  }

  List<Sample> samples() {
    return List.copyOf(samples);
  }

  @Override
  public String toString() {
    return nodes.stream().map(NodeRow::text).toList().toString();
  }

  @Override
  public void close() {
    closed = true;
    Waits.until(() -> "PolarCtrl does not answer", () -> !thread.isAlive());
  }
}
