package io.polarj.testbed.campaign;

import io.polarj.platform.disk.Directories;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.proxy.LinkSockets;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.testbed.campaign.HostFaults.Link;
import io.polarj.testbed.campaign.Round.Role;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Injects one round's faults into a healthy site, and has the operations on real hosts. */
@NullMarked
final class SiteFaults implements Testbed.Injector, HostControl<SiteHost> {
  private static final Duration LINK_FAULT_STEP = Duration.ofSeconds(1);

  private final Site site;
  private final Round round;
  private final SiteHost primary;
  private final SiteHost polarCtrl;
  private final SiteHost victim;
  private final List<SiteHost> others;

  SiteFaults(Site site, Round round) {
    this.site = site;
    this.round = round;
    primary = site.primary(site.hosts().getFirst());
    polarCtrl = site.activePolarCtrl(primary);
    boolean needsPrimary = round.has(Fault.BREAK_LINKS) || round.has(Fault.KILL_SUCCESSOR);
    victim =
        switch (needsPrimary ? Round.Victim.PRIMARY : round.victim()) {
          case PRIMARY -> primary;
          case ACTIVE_POLARCTRL -> polarCtrl;
          case REPLICA -> site.others(primary).get(round.peer());
        };
    others = site.others(victim);
  }

  SiteHost victim() {
    return victim;
  }

  /** The hosts whose own clients must be served while the faults last. */
  List<SiteHost> bystanders() {
    return round.has(Fault.DROP_LINK) ? List.of(others.get(1 - round.peer())) : others;
  }

  @Override
  public void awaitRecovery() {
    victim.awaitReady();
    site.awaitHealthy(bystanders().getFirst());
  }

  @Override
  public ActiveFault inject(Fault fault) throws IOException {
    return switch (fault) {
      case RESTART -> {
        victim.stop();
        yield victim::start;
      }
      case REPLACE -> replace();
      default -> {
        Link<SiteHost> link = new Link<>(List.of(victim), List.of(others.get(round.peer())));
        yield new HostFaults<>(this, round, victim, others, link).inject(fault);
      }
    };
  }

  private ActiveFault replace() throws IOException {
    victim.lose();
    Files.move(
        victim.data().resolve("log"),
        site.root().resolve(victim + "-log-until-round-" + round.number()));
    Directories.delete(victim.data());
    site.install(List.of(victim));
    return () -> victim.start("--replace");
  }

  @Override
  public RoleProcess process(SiteHost host, Role role) {
    ProcessHandle process =
        switch (role) {
          case NODE -> host.role("primary", "replica");
          case CHUNKSERVER -> host.role("chunkserver");
          case POLARCTRL -> host.role("polarctrl");
          case PROXY -> host.role("proxy");
          case SUPERVISOR -> host.supervisor();
        };
    return new RoleProcess() {
      // The supervisor restarts a role. For the supervisor, this plays the service manager.
      @Override
      public ActiveFault kill() {
        process.destroyForcibly();
        if (role != Role.SUPERVISOR) {
          return ActiveFault.ENDS_BY_ITSELF;
        }
        return () -> {
          host.awaitNoProcess();
          host.start();
        };
      }

      @Override
      public ActiveFault freeze() {
        return ActiveFault.freeze(List.of(process));
      }
    };
  }

  @Override
  public ActiveFault freeze(SiteHost host) {
    return ActiveFault.freeze(host.processes());
  }

  @Override
  public ActiveFault cutPower(SiteHost host) {
    host.lose();
    return host::start;
  }

  @Override
  public ActiveFault drop(SiteHost sender, SiteHost receiver, int percent) {
    receiver.dropFrom(sender, percent);
    return receiver::receiveAll;
  }

  @Override
  public ActiveFault dropReplies(SiteHost sender, SiteHost receiver) {
    receiver.dropFromPort(sender, linkPort(sender));
    return receiver::receiveAll;
  }

  /** Resets the links, which is quicker than their timeout. */
  @Override
  public void breakLinks(SiteHost node, List<SiteHost> proxies) {
    Waits.pause(LINK_FAULT_STEP);
    proxies.forEach(host -> node.resetConnections(host, linkPort(node)));
    proxies.forEach(SiteHost::receiveAll);
    Waits.pause(LINK_FAULT_STEP);
    node.receiveAll();
  }

  private static int linkPort(SiteHost host) {
    return LinkSockets.port(ClusterIdentity.read(host.data()).announcer());
  }

  @Override
  public Optional<SiteHost> successorAfter(
      Runnable action, List<SiteHost> candidates, boolean serving) {
    Function<TopologyView, Optional<SiteHost>> successor =
        view ->
            candidates.stream()
                .filter(host -> host.node().equals(view.topology().appointment().node()))
                .filter(_ -> !serving || view.servingPrimary().isPresent())
                .findAny();
    try (TopologyConnection topology = RemoteCtrl.topology(bystanders().getFirst().data())) {
      Waits.forView(topology, _ -> true, "PolarCtrl did not answer");
      action.run();
      return successor.apply(
          Waits.forView(
              topology, view -> successor.apply(view).isPresent(), "no successor was elected"));
    }
  }

  @Override
  public String toString() {
    String link = round.has(Fault.DROP_LINK) ? " towards " + others.get(round.peer()) : "";
    return "%s%s (primary %s, PolarCtrl %s)".formatted(victim, link, primary, polarCtrl);
  }
}
