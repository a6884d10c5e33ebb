package io.polarj.verify.sim.cluster;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.replication.ReplicationSettings;
import io.polarj.replication.replica.ReplicaLink;
import io.polarj.replication.replica.ReplicaNode;
import io.polarj.verify.sim.rewrite.Redirect;
import java.lang.foreign.MemorySegment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that a primary writes no page that is newer than a serving replica (R3). Clients notice a
 * violation only if the replica happens to read that page before it catches up.
 */
@NullMarked
public final class FlushWatch {
  static final List<Redirect> REDIRECTS =
      List.of(
          Redirect.of("io/polarj/replication/replica/ReplicaNode", "start", FlushWatch.class)
              .in("io/polarj/server/node/LocalReplica"),
          Redirect.of("io/polarj/engine/page/PageBytes", "seal", FlushWatch.class)
              .in("io/polarj/engine/buffer/PageWriter"));

  private record Replica(NodeProcess process, ReplicaNode node) {
    void requireApplied(long pageLsn) {
      if (node.serving() && node.appliedLsn() < pageLsn) {
        throw new AssertionError(
            "R3: a page of LSN %d is written while this replica serves at LSN %d"
                .formatted(pageLsn, node.appliedLsn()));
      }
    }
  }

  private static final Map<Host, Replica> REPLICAS = new LinkedHashMap<>();

  private FlushWatch() {}

  public static ReplicaNode start(
      DatabaseStorage storage,
      Network network,
      EventLoop loop,
      Supplier<Address> primary,
      ReplicaLink.Identity identity,
      EngineConfig config,
      ReplicationSettings settings) {
    ReplicaNode node =
        ReplicaNode.start(storage, network, loop, primary, identity, config, settings);
    NodeProcess process = NodeProcess.current().orElseThrow();
    REPLICAS.put(process.host(), new Replica(process, node));
    return node;
  }

  /** The primary seals a page just before it writes it. */
  public static void seal(MemorySegment page) {
    PageBytes.seal(page);
    long lsn = PageBytes.lsn(page);
    Optional<NodeProcess> writer = NodeProcess.current();
    List.copyOf(REPLICAS.values()).stream()
        .filter(replica -> writer.filter(replica.process::sharesDatabaseWith).isPresent())
        .forEach(replica -> replica.process.check(() -> replica.requireApplied(lsn)));
  }
}
