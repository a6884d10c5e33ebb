package io.polarj.verify.storage.cluster;

import io.polarj.platform.sim.SimLoop;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.raft.replica.ReplicaStatus;
import io.polarj.verify.storage.history.Violation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reports the host of the volume's writer to PolarCtrl, and checks that the leaders follow it
 * (C14): within seconds, also with one host dead, without further transfers, and never to a slow
 * disk.
 */
@NullMarked
final class MovingWriter {
  private static final long MILLI = 1_000_000L;
  private static final long REPORT_NANOS = 500 * MILLI;
  private static final long FOLLOW_NANOS = 2_000 * MILLI;

  /**
   * Longer than ChunkServers remember a stall or a slow request, and than PolarCtrl's first waits.
   */
  private static final long MEMORY_NANOS = 12_000 * MILLI;

  private final List<ServerNode> nodes;
  private final SimLoop loop;
  private final PolarCtrlClient polarCtrl;
  private final long volume;
  private final LongSupplier epoch;
  private final VirtualTime time;
  private ServerNode host;

  MovingWriter(
      List<ServerNode> nodes,
      SimLoop loop,
      PolarCtrlClient polarCtrl,
      long volume,
      LongSupplier epoch,
      VirtualTime time) {
    this.nodes = nodes;
    this.loop = loop;
    this.polarCtrl = polarCtrl;
    this.volume = volume;
    this.epoch = epoch;
    this.time = time;
    host = nodes.getFirst();
  }

  /** Moves twice within that time, so that faults hit the transfers. */
  void start(long chaosNanos) {
    loop.execute(this::report);
    loop.schedule(chaosNanos / 3, this::move);
    loop.schedule(chaosNanos * 2 / 3, this::move);
  }

  private void report() {
    var _ =
        polarCtrl.heartbeat(
            ServerNode.CLUSTER,
            new ServiceInfo(
                "writer",
                ServiceKind.PRIMARY,
                1,
                host.host().address(),
                0,
                volume,
                0,
                0,
                epoch.getAsLong(),
                "running",
                Map.of(ServiceInfo.WRITER_DOMAIN, "host" + host.id())));
    loop.schedule(REPORT_NANOS, this::report);
  }

  private void move() {
    host = nodes.get(host.id() % nodes.size());
  }

  /** The faults must have ended, and clients must be using all chunks. */
  void check() {
    time.pass(MEMORY_NANOS);
    expectLeadersToFollow();

    ServerNode lost = host;
    lost.host().crash();
    time.until(
        "the other hosts elect leaders",
        () -> nodes.stream().mapToLong(this::led).sum() == ClusterScenario.CHUNKS);
    if (led(nodes.get(host.id() % nodes.size())) == ClusterScenario.CHUNKS) {
      move(); // Skips the host that leads everything already.
    }
    expectLeadersToFollow();
    lost.host().start();
    time.pass(FOLLOW_NANOS);

    host.host().disk().latency(4 * ClusterKnobs.SLOW_MILLIS_WITH_MOVING_WRITER * MILLI);
    time.pass(MEMORY_NANOS); // Until then, the disk also reports its earlier, fast requests.
    time.until(
        "a slow disk gives leadership away",
        () -> host.server().diskState() == DiskState.SLOW && led(host) == 0);
    for (long nanos = 0; nanos < MEMORY_NANOS; nanos += 20 * MILLI) {
      time.pass(20 * MILLI);
      if (led(host) > 0) {
        throw new Violation("C14", "leadership has returned to a slow disk");
      }
    }
    host.host().disk().latency(200_000);
  }

  private void expectLeadersToFollow() {
    move();
    time.pass(FOLLOW_NANOS);
    if (led(host) < ClusterScenario.CHUNKS) {
      throw new Violation("C14", "the leaders have not followed the writer to node " + host.id());
    }
    long terms = terms();
    time.pass(FOLLOW_NANOS);
    if (terms() != terms) {
      throw new Violation("C14", "transfers continue although the leaders are with the writer");
    }
  }

  private long led(ServerNode node) {
    return statuses(node).filter(ReplicaStatus::serving).count();
  }

  private long terms() {
    return statuses(host).mapToLong(ReplicaStatus::term).sum();
  }

  private Stream<ReplicaStatus> statuses(ServerNode node) {
    return IntStream.range(0, ClusterScenario.CHUNKS)
        .mapToObj(index -> node.replica(new ChunkId(volume, index)))
        .filter(Objects::nonNull)
        .map(RaftReplica::status);
  }
}
