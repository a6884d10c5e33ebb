package io.polarj.server.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.platform.disk.ByteSize;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.admin.StorageAdmin;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Host;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.health.ClusterFacts;
import io.polarj.server.health.ClusterHealth;
import io.polarj.server.health.CtrlFindings;
import io.polarj.server.health.Finding;
import io.polarj.server.node.NodeRow;
import io.polarj.server.security.ClusterSecurity;
import io.polarj.server.standby.UnprotectedInstances;
import io.polarj.storage.protocol.DiskState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj status}: roles, ports, LSNs and lag of a running cluster. */
@Command(
    name = "status",
    mixinStandardHelpOptions = true,
    description = "Show a cluster's nodes, roles and lag. Exits with 1 if no node takes writes.")
public final class StatusCommand implements Callable<Integer> {
  private static final String ACTIVE = "active";
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final int HANDSHAKE_TIMEOUT_MILLIS = 5_000;

  @Mixin private DatabaseOption data;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  public Integer call() {
    if (!DataDirectory.inUse(InstanceDirectory.poolOf(data.path()))) {
      System.out.println(
          json
              ? toJson(false, List.of(), List.of(), Map.of(), List.of(), List.of()).toPrettyString()
              : "stopped: nothing runs in " + data.path());
      return 1;
    }
    try (RemoteCtrl remote = RemoteCtrl.open(data.path());
        TopologyConnection topology = RemoteCtrl.topology(data.path())) {
      Instance database = remote.cluster().instance();
      if (database.isLocal()) {
        throw new StartException(
            "a branch has no status until `polarj upgrade finalize`; see `polarj branch list`");
      }
      if (database.record().filter(it -> it.state() == InstanceState.SLEEPING).isPresent()) {
        System.out.println(
            json
                ? toJson(true, List.of(), List.of(), Map.of(), List.of(), List.of())
                    .put("sleeping", true)
                    .toPrettyString()
                : "sleeping: the next client wakes instance " + database.name());
        return 0;
      }
      StatusReply status = remote.ctrl().status(database.scope());
      List<NodeRow> nodes = NodeRow.of(topology.view(), status.services());
      Map<Address, String> instances =
          instances(remote.cluster(), topology.activePolarCtrl(), status);
      List<Finding> findings =
          allRuns(remote.cluster(), status, nodes, instances)
                  || !database.isDefault()
                  || !Settings.read(data.path()).adminApi()
              ? List.of()
              : diagnose(remote.cluster(), topology);
      if (json) {
        ObjectNode root =
            toJson(true, nodes, status.nodes(), instances, proxies(status), logMembers(status));
        findings.forEach(finding -> root.withArrayProperty("problems").add(finding.problem()));
        findings.stream().findFirst().ifPresent(first -> root.put("next", first.remedy()));
        System.out.println(root.toPrettyString());
      } else {
        instances.forEach((address, state) ->
            System.out.printf(
                "polarctrl      %-22s %s%n",
                address, instances.size() == 1 && state.equals(ACTIVE) ? "live" : state));
        status.nodes().forEach(StatusCommand::print);
        status.volumes().forEach(StatusCommand::print);
        logMembers(status).forEach(StatusCommand::printLogMember);
        status.services().stream()
            .filter(service -> service.service().kind() == ServiceKind.POLARSWITCH)
            .forEach(StatusCommand::print);
        nodes.forEach(node -> System.out.println(node.text()));
        proxies(status).forEach(StatusCommand::print);
        if (nodes.stream().anyMatch(NodeRow::isRemoteStandby)) {
          UnprotectedInstances.warning(UnprotectedInstances.names(data.path()))
              .ifPresent(System.out::println);
        }
        if (!writable(nodes)) {
          System.out.println("no node takes writes");
        }
        findings.stream()
            .filter(finding -> !finding.problem().equals("no node takes writes"))
            .forEach(finding -> System.out.println("problem: " + finding.problem()));
        findings.stream().limit(1).forEach(first -> System.out.println("next: " + first.remedy()));
      }
      return writable(nodes) ? 0 : 1;
    } catch (IOException e) {
      throw new StartException(
          "polarctrl does not answer (%s); the database may still be serving%s"
              .formatted(e.getMessage(), diagnosePolarCtrl()),
          e);
    }
  }

  /** A diagnosis needs the admin API, whose client would double the time of a routine call. */
  private static boolean allRuns(
      ClusterIdentity cluster,
      StatusReply status,
      List<NodeRow> nodes,
      Map<Address, String> instances) {
    List<Integer> live =
        status.nodes().stream()
            .filter(node -> node.live() && node.disk() != DiskState.FAILED && node.chunks() > 0)
            .map(NodeStatus::node)
            .toList();
    return nodes.stream().noneMatch(node -> node.role().equals("down"))
        && writable(nodes)
        && !instances.containsValue("down")
        && logMembers(status).stream().allMatch(ServiceStatus::live)
        && cluster.hosts().running(Host.Role.STORAGE).stream()
            .allMatch(host -> live.containsAll(host.disks().keySet()));
  }

  private List<Finding> diagnose(ClusterIdentity cluster, TopologyConnection topology) {
    try (StorageAdmin storage = new StorageAdmin(data.path())) {
      return ClusterHealth.findings(
          ClusterFacts.read(cluster, storage, topology.polarCtrl(), topology.view()));
    } catch (IOException | StartException e) {
      System.err.println("cannot name the next step: " + e.getMessage());
      return List.of();
    }
  }

  /** The lines that follow the error on several hosts. */
  private String diagnosePolarCtrl() {
    ClusterIdentity cluster = ClusterIdentity.require(data.path());
    if (cluster.hosts().otherAddresses().isEmpty()) {
      return "";
    }
    List<Host> running =
        cluster.hosts().running(Host.Role.POLARCTRL).stream()
            .filter(host -> listens(new Address(host.address(), cluster.basePort())))
            .toList();
    Finding finding =
        CtrlFindings.withoutActiveInstance(
            cluster.hosts(), running, running.isEmpty() ? Optional.empty() : store());
    return "%nproblem: %s%nnext: %s".formatted(finding.problem(), finding.remedy());
  }

  private Optional<StoreView> store() {
    try (StorageAdmin storage = new StorageAdmin(data.path())) {
      return storage.store();
    } catch (StartException e) {
      System.err.println("cannot read the state of the store: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** A standby answers no request, so only a TLS handshake shows that it is running. */
  private Map<Address, String> instances(
      ClusterIdentity cluster, Address active, StatusReply status) {
    Map<Address, String> states = new TreeMap<>(Map.of(active, ACTIVE));
    status.services().stream()
        .map(ServiceStatus::service)
        .filter(service -> service.kind() == ServiceKind.POLARCTRL)
        .forEach(failing -> states.put(active, failing.state()));
    cluster
        .polarCtrlInstances()
        .forEach(instance ->
            states.computeIfAbsent(instance, _ -> listens(instance) ? "standby" : "down"));
    return states;
  }

  private boolean listens(Address address) {
    SSLContext tls = ClusterSecurity.tls(Settings.read(data.path())).orElseThrow().context();
    try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_TIMEOUT_MILLIS);
      socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
      socket.startHandshake();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static List<ServiceStatus> proxies(StatusReply status) {
    return status.services().stream()
        .filter(service -> service.service().kind() == ServiceKind.PROXY)
        .toList();
  }

  private static List<ServiceStatus> logMembers(StatusReply status) {
    return status.services().stream()
        .filter(service -> service.service().kind().isLogMember())
        .toList();
  }

  private static void printLogMember(ServiceStatus status) {
    ServiceInfo info = status.service();
    String used = info.details().get(ServiceInfo.USED_PERCENT);
    String state =
        "%s, stored LSN %d, %s"
            .formatted(
                info.state(),
                info.durableLsn(),
                used == null ? "applied LSN " + info.appliedLsn() : used + "% full");
    System.out.printf(
        "%-14s %-22s %s, %s%n",
        info.name(),
        info.address(),
        info.details().get(ServiceInfo.ZONE),
        status.live() ? state : "DOWN for " + status.ageMillis() + " ms");
  }

  private static boolean writable(List<NodeRow> nodes) {
    return nodes.stream().anyMatch(NodeRow::takesWrites);
  }

  private static ObjectNode toJson(
      boolean running,
      List<NodeRow> nodes,
      List<NodeStatus> chunkServers,
      Map<Address, String> instances,
      List<ServiceStatus> proxies,
      List<ServiceStatus> logMembers) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    ArrayNode list =
        root.put("running", running).put("writable", writable(nodes)).putArray("nodes");
    nodes.forEach(node -> node.addTo(list));
    ArrayNode storage = root.putArray("chunkservers");
    for (NodeStatus server : chunkServers) {
      storage
          .addObject()
          .put("node", server.node())
          .put("address", server.address().toString())
          .put("live", server.live())
          .put("disk", server.disk().name())
          .put("free_bytes", server.freeBlocks() << 16);
    }
    ArrayNode controllers = root.putArray("polarctrl");
    instances.forEach((address, state) ->
        controllers.addObject().put("address", address.toString()).put("state", state));
    ArrayNode endpoints = root.putArray("proxies");
    for (ServiceStatus proxy : proxies) {
      ServiceInfo info = proxy.service();
      ObjectNode row =
          endpoints
              .addObject()
              .put("name", info.name())
              .put("address", info.address().toString())
              .put("live", proxy.live());
      info.details().forEach((name, value) -> row.put(name, Long.parseLong(value)));
    }
    for (ServiceStatus member : logMembers) {
      ServiceInfo info = member.service();
      root.withArrayProperty("log_members")
          .addObject()
          .put("name", info.name())
          .put("address", info.address().toString())
          .put("zone", info.details().get(ServiceInfo.ZONE))
          .put("live", member.live())
          .put("state", info.state())
          .put("stored_lsn", info.durableLsn());
    }
    return root;
  }

  private static void print(NodeStatus node) {
    System.out.printf(
        "chunkserver %-2d %-22s %s, disk %s %s, %s of %s free, %d chunks, leads %d%n",
        node.node(),
        node.address(),
        node.live() ? "live" : "DOWN",
        node.disk(),
        node.diskMessage(),
        ByteSize.format(node.freeBlocks() << 16),
        ByteSize.format(node.totalBlocks() << 16),
        node.chunks(),
        node.leaders());
  }

  private static void print(VolumeInfo volume) {
    System.out.printf(
        "volume         %-22s %s in chunks of %s, %d replicas, writer %s, epoch %d%n",
        volume.name(),
        ByteSize.format(volume.sizeBytes()),
        ByteSize.format(volume.chunkBytes()),
        volume.replicas(),
        volume.writer().isEmpty() ? "none" : volume.writer(),
        volume.epoch());
  }

  private static void print(ServiceStatus status) {
    ServiceInfo service = status.service();
    Object address = service.address().port() == 0 ? service.address().host() : service.address();
    String state = status.live() ? service.state() : "DOWN for " + status.ageMillis() + " ms";
    System.out.printf("%-14s %-22s %s%n", service.name(), address, state);
  }
}
