package io.polarj.tools.campaign;

import io.polarj.platform.disk.Directories;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.proxy.LinkSockets;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.tools.campaign.Round.Role;
import io.polarj.tools.site.Site;
import io.polarj.tools.site.SiteHost;
import io.polarj.tools.support.Programs;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Injects one round's faults of the network and of processes into a healthy site. */
@NullMarked
final class HostFaults implements Testbed.Injector {
  private static final int ALL_PERCENT = 100;
  private static final Duration LINK_FAULT_STEP = Duration.ofSeconds(1);

  private final Site site;
  private final Round round;
  private final SiteHost primary;
  private final SiteHost polarCtrl;
  private final SiteHost victim;
  private final List<SiteHost> others;

  HostFaults(Site site, Round round) {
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
      case IDLE, GROWTH -> ActiveFault.ENDS_BY_ITSELF;
      case DROP_OUTGOING -> drop(others, List.of(), ALL_PERCENT);
      case DROP_INCOMING -> drop(List.of(), others, ALL_PERCENT);
      case DROP_LINK -> drop(List.of(others.get(round.peer())), List.of(), ALL_PERCENT);
      case PACKET_LOSS -> drop(others, others, round.lossPercent());
      case BREAK_LINKS -> breakLinks();
      case KILL_ROLE -> killRole();
      case KILL_SUCCESSOR -> killSuccessor();
      case KILL_HOST -> {
        victim.lose();
        yield victim::start;
      }
      case FREEZE_ROLE -> ActiveFault.freeze(List.of(process(round.role())));
      case FREEZE_HOST -> ActiveFault.freeze(victim.processes());
      case RESTART -> {
        victim.stop();
        yield victim::start;
      }
      case REPLACE -> replace();
      default -> throw new IllegalArgumentException(fault + " is not a fault of three hosts");
    };
  }

  /** Drops the victim's packets to the receivers, and the senders' packets to the victim. */
  private ActiveFault drop(List<SiteHost> receivers, List<SiteHost> senders, int percent) {
    receivers.forEach(receiver -> receiver.dropFrom(victim, percent));
    senders.forEach(sender -> victim.dropFrom(sender, percent));
    return () -> site.hosts().forEach(SiteHost::receiveAll);
  }

  private ActiveFault breakLinks() {
    int port = LinkSockets.port(ClusterIdentity.read(victim.data()).announcer());
    others.forEach(host -> host.dropFromPort(victim, port));
    Waits.pause(LINK_FAULT_STEP);
    others.forEach(host -> victim.resetConnections(host, port));
    others.forEach(SiteHost::receiveAll);
    Waits.pause(LINK_FAULT_STEP);
    victim.receiveAll();
    return ActiveFault.ENDS_BY_ITSELF;
  }

  private ActiveFault killSuccessor() {
    Map<String, ProcessHandle> nodes = new HashMap<>();
    others.forEach(host -> nodes.put(host.node(), host.role("primary", "replica")));
    try (TopologyConnection topology = RemoteCtrl.topology(bystanders().getFirst().data())) {
      topology.await(_ -> true, Waits.LIMIT, "PolarCtrl did not answer");
      process(Role.NODE).destroyForcibly();
      TopologyView elected =
          topology.await(
              view ->
                  nodes.containsKey(view.topology().appointment().node())
                      && (round.number() % 2 == 1 || view.servingPrimary().isPresent()),
              Waits.LIMIT,
              "no successor was elected");
      Objects.requireNonNull(nodes.get(elected.topology().appointment().node())).destroyForcibly();
    }
    return ActiveFault.ENDS_BY_ITSELF;
  }

  /** The supervisor restarts a role. For the supervisor itself, this plays the service manager. */
  private ActiveFault killRole() {
    Programs.signal("KILL", process(round.role()).pid());
    if (round.role() != Role.SUPERVISOR) {
      return ActiveFault.ENDS_BY_ITSELF;
    }
    return () -> {
      victim.awaitNoProcess();
      victim.start();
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

  private ProcessHandle process(Role role) {
    return switch (role) {
      case NODE -> victim.role("primary", "replica");
      case CHUNKSERVER -> victim.role("chunkserver");
      case POLARCTRL -> victim.role("polarctrl");
      case PROXY -> victim.role("proxy");
      case SUPERVISOR -> victim.supervisor();
    };
  }

  @Override
  public String toString() {
    String link = round.has(Fault.DROP_LINK) ? " towards " + others.get(round.peer()) : "";
    return "%s%s (primary %s, PolarCtrl %s)".formatted(victim, link, primary, polarCtrl);
  }
}
