package io.polarj.server.health;

import io.polarj.logstore.protocol.Grant;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.RedundancyView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.admin.StorageAdmin;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Hosts;
import io.polarj.server.role.CtrlLogDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The topology of a cluster, and what its active PolarCtrl reports.
 *
 * @param store empty for a PolarCtrl that has no other instances, or is of an older release
 * @param nodes the election of the database nodes
 * @param log empty unless the cluster is in log mode
 */
@NullMarked
public record ClusterFacts(
    Hosts hosts,
    Optional<StoreView> store,
    ClusterView summary,
    List<NodeView> servers,
    RedundancyView redundancy,
    TopologyView nodes,
    Optional<Log> log) {
  /**
   * The stored grant, and the reports of all services.
   *
   * @param grant empty in a new cluster and in a rebuilt store, until a primary starts
   */
  public record Log(Optional<Grant> grant, List<ServiceStatus> services) {
    /** Empty unless the cluster is in log mode. */
    public static Optional<Log> read(ClusterIdentity cluster, PolarCtrlClient ctrl)
        throws IOException {
      return cluster.usesLog()
          ? Optional.of(
              new Log(
                  new CtrlLogDirectory(ctrl, 0).grant(),
                  new BlockingPolarCtrl(ctrl).status().services()))
          : Optional.empty();
    }
  }

  /** Asks PolarCtrl from a tool. */
  public static ClusterFacts read(
      ClusterIdentity cluster, StorageAdmin storage, PolarCtrlClient ctrl, TopologyView nodes)
      throws IOException {
    return new ClusterFacts(
        cluster.hosts(),
        storage.store(),
        storage.summary(),
        storage.nodes(),
        storage.redundancy(),
        nodes,
        Log.read(cluster, ctrl));
  }

  /** A cluster of one host survives the loss of a disk or a process, but not of its host. */
  public boolean spansHosts() {
    return hosts.running(Host.Role.STORAGE).size() > 1;
  }

  /** Whether the host's ChunkServers have all been decommissioned. */
  boolean isDrained(Host host) {
    return host.disks().keySet().stream().allMatch(this::isDecommissioned);
  }

  private boolean isDecommissioned(int node) {
    return server(node).filter(it -> it.admin().equals(NodeAdmin.DRAINING.name())).isPresent();
  }

  /** Empty if it has never reported to this store. */
  Optional<NodeView> server(int node) {
    return servers.stream().filter(server -> server.node() == node).findFirst();
  }

  /**
   * The steps that bring back the storage that is down, or empty. {@code verb} is the step for a
   * host or ChunkServer that does not run.
   */
  String restoreStorage(String verb) {
    List<String> stopped = new ArrayList<>();
    List<String> diskless = new ArrayList<>();
    for (Host host : hosts.running(Host.Role.STORAGE)) {
      List<Integer> absent = host.disks().keySet().stream().filter(this::isAbsent).toList();
      if (spansHosts()
          && absent.size() == host.disks().size()
          && absent.stream().noneMatch(this::runs)) {
        stopped.add(host.name());
      } else {
        absent.forEach(node -> (runs(node) ? diskless : stopped).add("ChunkServer " + node));
      }
    }
    List<String> steps = new ArrayList<>();
    if (!stopped.isEmpty()) {
      steps.add(verb + " " + String.join(", ", stopped));
    }
    if (!diskless.isEmpty()) {
      steps.add("mount or replace the disk of " + String.join(", ", diskless));
    }
    return String.join(", and ", steps);
  }

  private boolean runs(int node) {
    return server(node).filter(StorageAdmin::runs).isPresent();
  }

  private boolean isAbsent(int node) {
    return server(node)
        .map(it -> !StorageAdmin.responds(it) && (it.replicas() > 0 || !isDecommissioned(node)))
        .orElse(true);
  }

  /** A remedy that begins with the harmless alternative. */
  String startOr(String otherwise) {
    String steps = restoreStorage("start");
    return steps.isEmpty()
        ? "if that persists, " + otherwise
        : steps + "; if that is not possible, " + otherwise;
  }
}
