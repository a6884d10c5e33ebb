package io.polarj.server.health;

import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.config.Host;
import io.polarj.server.config.Hosts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The findings about PolarCtrl's instances and their store. */
@NullMarked
public final class CtrlFindings {
  private static final String MANUAL = "docs/operators/CTRL_STORE.md";

  private CtrlFindings() {}

  /** Why no PolarCtrl host should be stopped now. */
  public static Optional<Finding> ofStore(StoreView store) {
    if (!store.active()) {
      return Optional.of(Finding.outage("no PolarCtrl instance is active", "run `polarj status`"));
    }
    return store.instances().stream()
        .filter(_ -> store.kind() == StoreView.Kind.BUILT_IN)
        .filter(instance -> instance.member() && !instance.replicating())
        .map(instance ->
            Finding.degraded(
                "PolarCtrl on " + instance.host() + " has no current copy of its store",
                "start that host if it is down, and see `polarj ctl store`"))
        .findFirst();
  }

  /** Whether one host or zone would take PolarCtrl with it. */
  static Optional<Finding> limit(ClusterFacts facts) {
    List<Host> hosts = facts.hosts().running(Host.Role.POLARCTRL);
    int fatal = hosts.size();
    Optional<StoreView> builtIn = facts.store().filter(it -> it.kind() == StoreView.Kind.BUILT_IN);
    if (builtIn.isPresent()) {
      hosts = matching(hosts, builtIn.get(), StoreView.Instance::member);
      fatal = (hosts.size() + 1) / 2;
    }
    return ClusterHealth.domainWith(hosts, fatal)
        .map(domain ->
            Finding.limited(
                "the loss of %s would stop PolarCtrl, and with it failover".formatted(domain),
                "run PolarCtrl on three hosts, in different zones if there are any; see "
                    + MANUAL));
  }

  private static List<Host> matching(
      List<Host> hosts, StoreView store, Predicate<StoreView.Instance> condition) {
    return hosts.stream()
        .filter(host ->
            store.instances().stream()
                .anyMatch(it -> it.host().equals(host.name()) && condition.test(it)))
        .toList();
  }

  /**
   * The finding for a cluster of several hosts in which no instance answers.
   *
   * @param running the PolarCtrl hosts that accept connections
   * @param store the view of one of those
   */
  public static Finding withoutActiveInstance(
      Hosts hosts, List<Host> running, Optional<StoreView> store) {
    List<Host> all = hosts.running(Host.Role.POLARCTRL);
    if (!running.isEmpty() && store.filter(it -> it.kind() == StoreView.Kind.BUILT_IN).isEmpty()) {
      return Finding.outage(
          "no PolarCtrl instance is active", "check its database, and see `polarj ctl store`");
    }
    List<Host> copies =
        store.map(it -> matching(all, it, StoreView.Instance::replicating)).orElse(List.of());
    if (copies.size() * 2 > all.size()) {
      return Finding.outage(
          "PolarCtrl is electing a leader", "wait a few seconds, and run `polarj status`");
    }
    String down = ClusterHealth.names(all.stream().filter(it -> !running.contains(it)).toList());
    String steps =
        down.isEmpty()
            ? "see `polarj ctl store`; if most copies are lost, rebuild the store: "
            : ("start %1$s; if that is not possible, rebuild the store: take the role polarctrl"
                    + " from %1$s in topology.conf%2$s, run `polarj init`, install the bundles, ")
                .formatted(down, running.isEmpty() ? " and give it to a running host" : "");
    String delete =
        running.isEmpty() ? "" : "delete polarctrl-store on " + ClusterHealth.names(running) + ", ";
    return Finding.outage(
        "only %d of the %d PolarCtrl hosts have a working copy of its store"
            .formatted(copies.size(), all.size()),
        steps + delete + "restart the running hosts, and run `polarj ctl recover --yes`");
  }
}
