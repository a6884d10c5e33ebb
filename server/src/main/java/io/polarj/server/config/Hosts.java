package io.polarj.server.config;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The hosts of a cluster, seen from one of them. Everything in which roles and tools differ between
 * one host and several is a method here; callers never ask which kind of cluster they are in.
 */
@NullMarked
public sealed interface Hosts permits OneHost, SeveralHosts {
  Host self();

  /** The hosts with a role, in the order of their topology. */
  List<Host> running(Host.Role role);

  /** The host that creates the volume and fills it, in a new cluster. */
  default Host founder() {
    return running(Host.Role.DATABASE).getFirst();
  }

  /** The addresses of all hosts but this one. */
  List<String> otherAddresses();

  /** The host that an operator has named. */
  Host named(String name);

  /** The entries of the identity file, apart from the cluster's ID. */
  Map<String, String> identity(int basePort);

  /** The name under which a service reports. {@code suffix} tells it from other hosts' services. */
  String serviceName(String service, String suffix);

  /** The zones of the log nodes and page servers on this host. */
  List<String> logZones();

  /** The names that an added replica can have, in order of preference. */
  Stream<String> replicaNames();

  /** The names of all nodes that the cluster can have. A switchover makes any of them a replica. */
  List<String> nodeNames();

  /** Returns the value of {@code proxy.report.replicas}, if the cluster can have those nodes. */
  default Set<String> reportReplicas(List<String> names) {
    for (String name : names) {
      if (!nodeNames().contains(name)) {
        throw new StartException(
            "%s: this cluster cannot have a replica named '%s'; choose from %s"
                .formatted(
                    ClientKeys.PROXY_REPORT_REPLICAS.name(), name, String.join(", ", nodeNames())));
      }
    }
    return Set.copyOf(names);
  }

  /** The node that this host runs when asked for this replica. */
  NodeSpec replica(NodeSpec requested);

  /** The position of a database node among the nodes of its host, from 0. */
  int nodeIndex(int number);

  /** The number of hosts that an instance with that many nodes needs. */
  int hostsFor(int nodes);

  /** The names of an instance's nodes on one host, in the order of their start. */
  List<String> nodesOf(InstanceSpec instance, String host);

  /** Replaces the addresses that the nodes report with those that clients use. */
  TopologyView withClientAddresses(TopologyView view, int primaryPort);

  /** The hosts at which the admin API answers, nearest first. */
  List<String> adminHosts(Settings settings);

  /** What to start if the admin API does not answer; empty if PolarCtrl should be running. */
  Optional<String> startAdvice(Path data);

  /** The protection of relayed clients and proxy links; empty if they never leave this host. */
  Optional<MutualTls> relayTls(Optional<MutualTls> configured);

  /** The format level that every host reads, whatever release it runs. */
  FormatLevel guaranteedLevel();

  /** Fails with the problems of this host's disks, one each, if chunks may lack a majority. */
  void requireMajority(List<String> diskProblems);

  /** How to replace a disk whose directory is lost, if there is a way without a format request. */
  Optional<String> lostDiskAdvice();

  /** Why a tool cannot open the stopped cluster's volumes from this host alone. */
  Optional<String> offlineRefusal();

  /** Runs a query about the other hosts, if there are any. */
  <T> List<T> queryOthers(Supplier<List<T>> query);
}
