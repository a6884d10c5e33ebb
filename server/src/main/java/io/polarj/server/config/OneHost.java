package io.polarj.server.config;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A cluster on one host, which runs every role from one release and holds every copy. */
@NullMarked
record OneHost(Host self) implements Hosts {
  static final int FORMAT = 1;

  /** Host 0, with its disks in its data directory. */
  static OneHost at(String address, int chunkServers) {
    SortedMap<Integer, Path> disks = new TreeMap<>();
    IntStream.rangeClosed(1, chunkServers).forEach(node -> disks.put(node, Path.of("")));
    return new OneHost(
        new Host("local", 0, address, address, "", "", EnumSet.allOf(Host.Role.class), disks));
  }

  @Override
  public List<Host> running(Host.Role role) {
    return List.of(self);
  }

  @Override
  public List<String> otherAddresses() {
    return List.of();
  }

  @Override
  public Host named(String name) {
    throw new StartException("this cluster has only one host; see docs/operators/HOSTS.md");
  }

  @Override
  public Map<String, String> identity(int basePort) {
    return Map.of(
        "format", String.valueOf(FORMAT),
        "internal.host", self.address(),
        "internal.port", String.valueOf(basePort),
        "chunkservers", String.valueOf(self.disks().size()));
  }

  @Override
  public String serviceName(String service, String suffix) {
    return service;
  }

  @Override
  public List<String> logZones() {
    return IntStream.rangeClosed(1, LogMemberSpec.ZONES).mapToObj(zone -> "zone-" + zone).toList();
  }

  @Override
  public Stream<String> replicaNames() {
    return IntStream.iterate(1, number -> number + 1).mapToObj(NodeSpec::name);
  }

  @Override
  public List<String> nodeNames() {
    return IntStream.rangeClosed(0, Topology.MAX_MEMBERS).mapToObj(NodeSpec::name).toList();
  }

  @Override
  public NodeSpec replica(NodeSpec requested) {
    return requested;
  }

  @Override
  public int nodeIndex(int number) {
    return number;
  }

  @Override
  public TopologyView withClientAddresses(TopologyView view, int primaryPort) {
    return view;
  }

  @Override
  public List<String> adminHosts(Settings settings) {
    return List.of(settings.get(CtrlKeys.CTRL_HTTP_HOST));
  }

  @Override
  public Optional<String> startAdvice(Path data) {
    return DataDirectory.inUse(data)
        ? Optional.empty()
        : Optional.of("nothing runs in %1$s: `polarj up --data %1$s` starts it".formatted(data));
  }

  @Override
  public Optional<MutualTls> relayTls(Optional<MutualTls> configured) {
    return Optional.empty();
  }

  @Override
  public FormatLevel guaranteedLevel() {
    return FormatLevel.NEWEST;
  }

  @Override
  public void requireMajority(List<String> diskProblems) {
    if (diskProblems.size() > 1) {
      throw new StartException(String.join("\n", diskProblems));
    }
  }

  @Override
  public Optional<String> lostDiskAdvice() {
    return Optional.empty();
  }

  @Override
  public Optional<String> offlineRefusal() {
    return Optional.empty();
  }

  @Override
  public <T> List<T> queryOthers(Supplier<List<T>> query) {
    return List.of();
  }

  @Override
  public int hostsFor(int nodes) {
    return 1;
  }

  @Override
  public List<String> nodesOf(InstanceSpec instance, String host) {
    return IntStream.rangeClosed(0, instance.replicas()).mapToObj(NodeSpec::name).toList();
  }
}
