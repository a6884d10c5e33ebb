package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.LogGrantReply;
import io.polarj.polarctrl.protocol.ReadLogGrant;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.polarctrl.protocol.ReplaceLogGrant;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.NodeAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The grants of the databases in log mode. PolarCtrl orders their changes, and does not read them.
 *
 * <p>A grant changes only while its volume has a majority. Otherwise half of the hosts, cut off
 * from the rest, could replace log nodes and commit without the other half. If they were then lost
 * with the store, the survivors would rebuild an outdated grant and miss those commits.
 */
public final class LogGrants {
  private final VolumeTable volumes;
  private final NodeTable nodes;
  private final CtrlStore store;

  /** Null before the first use, and after a save whose outcome is unknown. */
  private Map<String, String> known;

  public LogGrants(VolumeTable volumes, NodeTable nodes, CtrlStore store) {
    this.volumes = volumes;
    this.nodes = nodes;
    this.store = store;
  }

  /** Empty unless the volume belongs to a database in log mode. */
  public String of(String volume) {
    if (known == null) {
      known = store.loadLogGrants();
    }
    return known.getOrDefault(volume, "");
  }

  public CtrlReply read(ReadLogGrant request) {
    return new LogGrantReply(request.requestId(), of(request.volume()), false, drainingNodes());
  }

  public CtrlReply replace(ReplaceLogGrant request, long nowNanos) {
    Volume volume = volumes.find(request.volume());
    if (volume == null || volume.info().epoch() != request.epoch()) {
      return new Refusal(
          request.requestId(),
          CtrlStatus.STALE_EPOCH,
          "only the current writer of volume '" + request.volume() + "' may change its log");
    }
    if (volumes.lacksMajority(volume, nowNanos)) {
      return new Refusal(
          request.requestId(),
          CtrlStatus.NOT_ENOUGH_NODES,
          "the log keeps its members while volume '%s' lacks a majority; see `polarj status`"
              .formatted(request.volume()));
    }
    boolean expected = of(request.volume()).equals(request.expected());
    if (expected) {
      known = null;
      store.saveLogGrant(request.volume(), request.next());
    }
    return new LogGrantReply(request.requestId(), of(request.volume()), expected, drainingNodes());
  }

  private List<Integer> drainingNodes() {
    List<Integer> draining = new ArrayList<>();
    for (NodeTable.Node node : nodes.all()) {
      if (node.stored().admin() == NodeAdmin.DRAINING) {
        draining.add(node.number());
      }
    }
    return draining;
  }
}
