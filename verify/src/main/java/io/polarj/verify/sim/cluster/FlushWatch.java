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
import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.rewrite.Redirect;
import java.lang.foreign.MemorySegment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  private record Replica(SimProcess process, ReplicaNode node) {
    /** Runs in the replica's process, whose clock decides whether its lease is valid. */
    void requireApplied(long pageLsn) {
      if (node.serving() && node.appliedLsn() < pageLsn) {
        throw new AssertionError(
            "R3: a page of LSN %d is written while this replica serves at LSN %d"
                .formatted(pageLsn, node.appliedLsn()));
      }
    }
  }

  private static final Map<Host, Replica> REPLICAS = new LinkedHashMap<>();
  private static final Map<Long, Host> HOSTS_BY_PID = new LinkedHashMap<>();

  private FlushWatch() {}

  static void watch(SimProcess node, Host host) {
    HOSTS_BY_PID.put(node.pid(), host);
  }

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
    SimProcess process = ((SimOs) Hooks.os()).process();
    REPLICAS.put(
        Objects.requireNonNull(HOSTS_BY_PID.get(process.pid())), new Replica(process, node));
    return node;
  }

  /** The primary seals a page just before it writes it. */
  public static void seal(MemorySegment page) {
    PageBytes.seal(page);
    long lsn = PageBytes.lsn(page);
    Host writer = HOSTS_BY_PID.get(((SimOs) Hooks.os()).process().pid());
    List.copyOf(REPLICAS.entrySet()).stream()
        .filter(each ->
            writer != null && each.getKey().cluster().instanceId() == writer.cluster().instanceId())
        .map(Map.Entry::getValue)
        .forEach(replica -> replica.process().loop().execute(() -> replica.requireApplied(lsn)));
  }
}
