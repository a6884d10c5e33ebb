package io.polarj.server.ctl;

import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.polarctrl.view.ChunkView;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.ReplicaView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.admin.StorageAdmin;
import io.polarj.server.config.Host;
import io.polarj.storage.protocol.ChunkRole;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Whether one host has rejoined its cluster. Other hosts may be down: a probe that waited for them
 * would keep clients away from a cluster that serves.
 */
@NullMarked
record LocalHealth(Host host) {
  /** What the host still lacks, or an empty string. */
  String problem(StorageAdmin storage, TopologyView view, boolean nodeRemoved) {
    List<Integer> up =
        storage.nodes().stream().filter(StorageAdmin::reports).map(NodeView::node).toList();
    if (!up.containsAll(host.disks().keySet())) {
      return "a ChunkServer of this host does not serve; see `polarj ctl nodes`";
    }
    ClusterView summary = storage.summary();
    if (host.runs(Host.Role.STORAGE) && summary.healthy() < summary.chunks()) {
      long missing = storage.chunks().stream().filter(this::lacksCopy).count();
      if (missing > 0) {
        return missing + " of " + summary.chunks() + " chunks lack a current copy on this host";
      }
    }
    if (storage.store().filter(this::lacksStore).isPresent()) {
      return "this host's PolarCtrl has no current copy of its store";
    }
    return !host.runs(Host.Role.DATABASE) || nodeRemoved || serves(view)
        ? ""
        : host.node() + " does not serve";
  }

  /** A rebuild first removes the lost replica, so its chunk lists none on the host for a while. */
  boolean lacksCopy(ChunkView chunk) {
    return chunk.state() != ChunkState.CREATING
        && chunk.replicas().stream()
            .filter(replica -> host.ownsChunkServer(replica.node()))
            .findFirst()
            .map(replica -> !isCurrent(replica))
            .orElse(chunk.state() == ChunkState.UNDER_REPLICATED);
  }

  private static boolean isCurrent(ReplicaView replica) {
    return !replica.lost()
        && !replica.behind()
        && Stream.of(ChunkRole.LEADER, ChunkRole.FOLLOWER)
            .anyMatch(role -> role.name().equals(replica.role()));
  }

  private boolean lacksStore(StoreView store) {
    return store.kind() == StoreView.Kind.BUILT_IN
        && store.instances().stream()
            .filter(instance -> instance.host().equals(host.name()))
            .anyMatch(instance -> instance.member() && !instance.replicating());
  }

  private boolean serves(TopologyView view) {
    MemberState state = view.states().get(host.node());
    return state == MemberState.PRIMARY || state == MemberState.REPLICA;
  }
}
