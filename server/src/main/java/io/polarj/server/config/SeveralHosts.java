package io.polarj.server.config;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The hosts of a topology file. Each runs at most one database node, on the same ports. */
@NullMarked
record SeveralHosts(List<Host> all, Host self) implements Hosts {
  private static final int FORMAT = 2;

  @Override
  public List<Host> running(Host.Role role) {
    return all.stream().filter(host -> host.runs(role)).toList();
  }

  @Override
  public List<String> otherAddresses() {
    return all.stream().filter(host -> !host.equals(self)).map(Host::address).toList();
  }

  @Override
  public Host named(String name) {
    return named(all, name);
  }

  static Host named(List<Host> all, String name) {
    return all.stream()
        .filter(host -> host.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new StartException(
                "the topology has no host '%s'; its hosts are %s"
                    .formatted(name, String.join(", ", all.stream().map(Host::name).toList()))));
  }

  @Override
  public Map<String, String> identity(int basePort) {
    return Map.of(
        "format", String.valueOf(FORMAT),
        "host.name", self.name(),
        "host.id", String.valueOf(self.id()),
        "port", String.valueOf(basePort - ClusterIdentity.INTERNAL_PORT_DISTANCE));
  }

  @Override
  public String serviceName(String service, String suffix) {
    return service + "-" + suffix;
  }

  @Override
  public List<String> logZones() {
    return List.of(self.zone());
  }

  @Override
  public Stream<String> replicaNames() {
    return running(Host.Role.DATABASE).stream().map(Host::node);
  }

  @Override
  public List<String> nodeNames() {
    return replicaNames().toList();
  }

  @Override
  public NodeSpec replica(NodeSpec requested) {
    int primaryPort = requested.primaryPort();
    return new NodeSpec(self.node(), self.id(), primaryPort + 1, primaryPort, true);
  }

  @Override
  public int nodeIndex(int number) {
    return 0;
  }

  /** Every node reports its replica port, even while it is the primary. */
  @Override
  public TopologyView withClientAddresses(TopologyView view, int primaryPort) {
    return view.with(view.topology().withPrimaryOn(primaryPort));
  }

  /** This host's own instance is the most likely to answer, and redirects if it is a standby. */
  @Override
  public List<String> adminHosts(Settings settings) {
    return running(Host.Role.POLARCTRL).stream()
        .sorted(Comparator.comparing(host -> !host.equals(self)))
        .map(Host::address)
        .toList();
  }

  @Override
  public Optional<String> startAdvice(Path data) {
    return Optional.of("start a host with the role polarctrl");
  }

  @Override
  public Optional<MutualTls> relayTls(Optional<MutualTls> configured) {
    if (configured.isEmpty()) {
      throw new StartException("this host has no certificates; see docs/operators/SECURITY.md");
    }
    return configured;
  }

  /** Hosts are upgraded one by one, and 0.2 is the first release that runs on several. */
  @Override
  public FormatLevel guaranteedLevel() {
    return FormatLevel.V0_2;
  }

  /** The other hosts hold the other copies of this host's chunks. */
  @Override
  public void requireMajority(List<String> diskProblems) {}

  @Override
  public Optional<String> lostDiskAdvice() {
    return Optional.of(
        "If it is lost, run the bundle's `install --replace`, or restart with `polarj up --replace`");
  }

  @Override
  public Optional<String> offlineRefusal() {
    return Optional.of(
        "this directory holds only one host of a cluster; start the hosts and repeat the command");
  }

  @Override
  public <T> List<T> queryOthers(Supplier<List<T>> query) {
    return query.get();
  }

  @Override
  public int hostsFor(int nodes) {
    return nodes;
  }

  @Override
  public List<String> nodesOf(InstanceSpec instance, String host) {
    return all.stream()
        .filter(each -> each.name().equals(host) && instance.hosts().contains(host))
        .map(Host::node)
        .toList();
  }
}
