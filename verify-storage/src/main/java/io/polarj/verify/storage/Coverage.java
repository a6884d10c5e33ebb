package io.polarj.verify.storage;

import io.polarj.platform.loop.Probe;
import io.polarj.storage.chunkserver.ServerProbe;
import io.polarj.storage.raft.RaftProbe;
import io.polarj.storage.repair.RepairProbe;
import io.polarj.storage.store.StoreProbe;
import io.polarj.verify.storage.cluster.ClusterScenario;
import io.polarj.verify.storage.cluster.MinorityScenario;
import io.polarj.verify.storage.cluster.PauseScenario;
import io.polarj.verify.storage.fault.FaultKind;
import io.polarj.verify.storage.fault.TargetedFaults;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts how often each probe was reached across runs. */
final class Coverage {
  private static final List<Probe[]> KNOWN =
      List.of(
          FaultKind.values(),
          TargetedFaults.kinds(),
          ClusterScenario.faults(),
          MinorityScenario.Impairment.values(),
          PauseScenario.Scope.values(),
          RaftProbe.values(),
          StoreProbe.values(),
          RepairProbe.values(),
          ServerProbe.values());

  private final NavigableMap<String, Long> counts = new TreeMap<>();

  Coverage() {
    for (Probe[] some : KNOWN) {
      for (Probe probe : some) {
        counts.put(probe.name(), 0L);
      }
    }
  }

  void add(SortedMap<String, Long> some) {
    some.forEach((name, count) -> counts.merge(name, count, Long::sum));
  }

  NavigableMap<String, Long> counts() {
    return counts;
  }

  List<String> neverReached() {
    return counts.entrySet().stream().filter(e -> e.getValue() == 0).map(e -> e.getKey()).toList();
  }
}
