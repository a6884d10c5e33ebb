package io.polarj.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.RedundancyView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.Host;
import io.polarj.server.config.Hosts;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.role.Reporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hosts are named after their zones, and host N has ChunkServer N01. */
@NullMarked
final class ClusterHealthTest {
  private static final Address ANY = new Address("any", 1);

  private static Hosts topology(int copies, String hosts, Function<String, String> roles)
      throws IOException {
    StringBuilder text = new StringBuilder("cluster.id = 1\nstorage.copies = " + copies + "\n");
    int id = 0;
    for (String host : List.of(hosts.split(" "))) {
      text.append(
          "[host %s]\nid = %d\naddress = %s\nzone = %s\nroles = %s\n"
              .formatted(host, ++id, host, host.charAt(0), roles.apply(host)));
    }
    return TopologyFile.parse(Path.of("topology"), text.toString()).identity("a1").hosts();
  }

  private static String allRoles(String host) {
    return (host.endsWith("1") ? "polarctrl, " : "") + "storage, database";
  }

  /** Everything runs, and the only chunk has its copies on those hosts. */
  private static ClusterFacts facts(
      Hosts hosts, List<Host> copies, Optional<ClusterFacts.Log> log) {
    List<Integer> voters = copies.stream().map(host -> host.disks().firstKey()).toList();
    List<Host> nodes = hosts.running(Host.Role.DATABASE);
    Map<String, MemberState> states = new TreeMap<>();
    nodes.forEach(host -> states.put(host.node(), MemberState.REPLICA));
    states.put("node-1", MemberState.PRIMARY);
    Topology election =
        new Topology(
            "db",
            new Appointment(1, "node-1", 1, 0),
            nodes.stream()
                .map(host ->
                    new io.polarj.polarctrl.topology.Member(
                        host.node(),
                        io.polarj.polarctrl.topology.Member.Phase.RUNNING,
                        1,
                        1,
                        ANY,
                        ANY))
                .toList());
    RedundancyView.Replicas replicas =
        new RedundancyView.Replicas(voters.size(), voters, voters, List.of());
    return new ClusterFacts(
        hosts,
        Optional.empty(),
        CtlClient.JSON.convertValue(
            Map.of("volumes", 1, "chunks", 1, "healthy", 1), ClusterView.class),
        hosts.running(Host.Role.STORAGE).stream().map(ClusterHealthTest::server).toList(),
        new RedundancyView(false, List.of(new RedundancyView.Group("1.0", 1, replicas)), List.of()),
        new TopologyView(0, 0, election, 0, 0, false, states),
        log);
  }

  private static NodeView server(Host host) {
    return CtlClient.JSON.convertValue(
        Map.of(
            "node",
            host.disks().firstKey(),
            "failureDomain",
            host.failureDomain(),
            "state",
            "UP",
            "admin",
            "IN_SERVICE",
            "disk",
            "HEALTHY",
            "replicas",
            1),
        NodeView.class);
  }

  @ParameterizedTest
  @CsvSource({"3, a1 a2 a3 b1 b2 c1", "5, a1 a2 a3 b1 b2 c1 c2", "6, a1 a2 a3 a4 b1 b2 b3 c1 c2"})
  void aPlacementIsHealthyExactlyIfItSurvivesThePromisedLosses(int copies, String names)
      throws IOException {
    Hosts hosts = topology(copies, names, ClusterHealthTest::allRoles);
    List<Host> all = hosts.running(Host.Role.STORAGE);
    Set<Boolean> verdicts = new TreeSet<>();
    for (int bits = 0; bits < 1 << all.size(); bits++) {
      if (Integer.bitCount(bits) == copies) {
        List<Host> placed = BitSet.valueOf(new long[] {bits}).stream().mapToObj(all::get).toList();
        boolean survives = true;
        for (Host inZone : all) {
          List<Host> left = placed.stream().filter(it -> !it.zone().equals(inZone.zone())).toList();
          survives &= left.size() * 2 > copies;
          for (Host further : all) {
            survives &= copies != 6 || left.stream().filter(it -> it != further).count() >= 3;
          }
        }
        assertThat(ClusterHealth.findings(facts(hosts, placed, Optional.empty())).isEmpty())
            .as(ClusterHealth.names(placed))
            .isEqualTo(survives);
        verdicts.add(survives);
      }
    }
    assertThat(verdicts).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "0, FAILED, mount or replace the disk of ChunkServer",
    "60000, FAILED, start or replace a1",
    "60000, HEALTHY, start or replace a1"
  })
  void onlyAHostThatIsSilentNeedsAStart(long silentMillis, String disk, String step)
      throws IOException {
    Hosts hosts = topology(3, "a1 b1 c1", ClusterHealthTest::allRoles);
    ClusterFacts healthy = facts(hosts, hosts.running(Host.Role.STORAGE), Optional.empty());
    List<NodeView> servers = new ArrayList<>(healthy.servers());
    ObjectNode first = CtlClient.JSON.valueToTree(servers.getFirst());
    first.put("silentMillis", silentMillis).put("disk", disk);
    servers.set(0, CtlClient.JSON.convertValue(first, NodeView.class));
    ClusterFacts facts =
        new ClusterFacts(
            hosts,
            healthy.store(),
            healthy.summary(),
            servers,
            healthy.redundancy(),
            healthy.nodes(),
            healthy.log());

    assertThat(ClusterHealth.findings(facts).getFirst().remedy()).startsWith(step);
  }

  @Test
  void rolesInOneZoneAreALimitThatDelaysNoRestart() throws IOException {
    Hosts hosts =
        topology(3, "a1 b1 c1 a2", host -> host.startsWith("a") ? allRoles(host) : "storage");
    List<Finding> findings =
        ClusterHealth.findings(
            facts(hosts, hosts.running(Host.Role.STORAGE).subList(0, 3), Optional.empty()));

    assertThat(findings).allMatch(finding -> finding.level() == Finding.Level.LIMITED);
    assertThat(findings)
        .map(Finding::problem)
        .containsExactly(
            "the loss of host a1 would stop PolarCtrl, and with it failover",
            "the loss of zone a would leave no database node");
  }

  @ParameterizedTest
  @CsvSource({"V0_6, DEGRADED", "V0_5, LIMITED"})
  void logNodesOnOneHostDelayARestartOnlyIfThePrimaryMovesThem(
      FormatLevel primary, Finding.Level expected) throws IOException {
    Hosts hosts = topology(6, "a1 a2 b1 b2 c1 c2", ClusterHealthTest::allRoles);
    List<Member> members = new ArrayList<>();
    List<ServiceStatus> services = new ArrayList<>();
    for (String host : List.of("a1", "a2", "b2", "b2", "c1", "c2", "a1", "b1", "c1")) {
      ServiceKind kind =
          members.size() < Layout.COPIES ? ServiceKind.LOG_NODE : ServiceKind.PAGE_SERVER;
      services.add(service("member", kind, ServiceInfo.MEMBER_ID, members.size()));
      members.add(new Member(members.size(), host.substring(0, 1), new Address(host, 1)));
    }
    services.add(service("node-1", ServiceKind.PRIMARY, Reporter.MAX_FORMAT_LEVEL, primary.code()));
    Grant grant =
        Grant.initial(0, new Layout(members.subList(0, 6), members.subList(6, 9), List.of()));
    ClusterFacts.Log log = new ClusterFacts.Log(Optional.of(grant), services);

    assertThat(
            ClusterHealth.findings(
                facts(hosts, hosts.running(Host.Role.STORAGE), Optional.of(log))))
        .singleElement()
        .returns(expected, Finding::level)
        .matches(finding -> finding.problem().startsWith("both log nodes of zone b are on b2"));
  }

  private static ServiceStatus service(String name, ServiceKind kind, String detail, int value) {
    Map<String, String> details = Map.of(detail, String.valueOf(value));
    return new ServiceStatus(
        new ServiceInfo(name, kind, 1, ANY, 0, 0, 0, 0, 0, ServiceInfo.SERVING, details), true, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "FOLLOWER FOLLOWER UNREACHABLE, wait a few seconds",
    "UNREACHABLE UNREACHABLE FOLLOWER, 'take the role polarctrl from a1, b1 in'",
    "EMPTY EMPTY FOLLOWER, 'delete polarctrl-store on a1, b1, c1'",
    "UNREACHABLE UNREACHABLE UNREACHABLE, give it to a running host"
  })
  void withoutAnActiveInstanceTheStoreDecidesTheNextStep(String states, String step)
      throws IOException {
    Hosts hosts = topology(3, "a1 b1 c1", ClusterHealthTest::allRoles);
    List<StoreView.Instance> instances = new ArrayList<>();
    List<Host> running = new ArrayList<>();
    for (Host host : hosts.running(Host.Role.POLARCTRL)) {
      StoreView.State state = StoreView.State.valueOf(states.split(" ", -1)[host.id() - 1]);
      instances.add(new StoreView.Instance(host.name(), true, state, 0, ""));
      if (state != StoreView.State.UNREACHABLE) {
        running.add(host);
      }
    }
    Optional<StoreView> store =
        Optional.of(new StoreView(StoreView.Kind.BUILT_IN, false, instances))
            .filter(_ -> !running.isEmpty());

    assertThat(CtrlFindings.withoutActiveInstance(hosts, running, store).remedy()).contains(step);
  }
}
