package io.polarj.server.cluster;

import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.InstancesReply;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.server.admin.StorageAdmin;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the hosts of an instance: in different zones first, and then those with the fewest nodes.
 */
@NullMarked
public final class HostChoice {
  private HostChoice() {}

  /** The database hosts, without those whose disks are all decommissioned, as after a drain. */
  public static List<Host> candidates(Path data, ClusterIdentity pool, Settings settings) {
    List<Host> hosts = pool.hosts().running(Host.Role.DATABASE);
    if (hosts.size() == 1 || !settings.adminApi()) {
      return hosts;
    }
    try (StorageAdmin storage = new StorageAdmin(data)) {
      List<Integer> drained =
          storage.nodes().stream()
              .filter(it -> it.admin().equals(NodeAdmin.DRAINING.name()))
              .map(NodeView::node)
              .toList();
      return hosts.stream()
          .filter(host -> host.disks().isEmpty() || !drained.containsAll(host.disks().keySet()))
          .toList();
    }
  }

  /** Keeps the present hosts, preferring live ones. Returns too few if too few are live. */
  public static List<String> choose(
      int count, List<String> present, List<Host> candidates, InstancesReply pool) {
    List<String> chosen =
        new ArrayList<>(
            present.stream()
                .sorted(Comparator.comparing(host -> !pool.liveHosts().contains(host)))
                .limit(count)
                .toList());
    Comparator<Host> preference =
        Comparator.<Host>comparingLong(host ->
                candidates.stream()
                    .filter(
                        other -> chosen.contains(other.name()) && other.zone().equals(host.zone()))
                    .count())
            .thenComparingLong(host ->
                pool.records().stream()
                    .filter(it ->
                        it.state() != InstanceState.DELETED
                            && it.spec().hosts().contains(host.name()))
                    .count());
    for (int missing = count - chosen.size(); missing > 0; missing--) {
      candidates.stream()
          .filter(host -> pool.liveHosts().contains(host.name()) && !chosen.contains(host.name()))
          .min(preference)
          .ifPresent(host -> chosen.add(host.name()));
    }
    return chosen;
  }
}
