package io.polarj.polarctrl.instance;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * What an operator has chosen for an instance.
 *
 * @param hosts the names of the hosts that run its nodes
 * @param firstPort the first of its {@link #PORTS} ports, which are the same on all hosts; or 0
 * @param ownPort replaces {@code firstPort} as the primary's port, on its own hosts only; or 0
 * @param settings the values that differ from the pool's
 * @param trusted whether it is the operator's own, like the default instance, and not a team's
 */
@NullMarked
public record InstanceSpec(
    List<String> hosts,
    int replicas,
    int firstPort,
    int ownPort,
    boolean deletionProtected,
    Map<String, String> settings,
    boolean trusted) {
  public static final int PORTS = 10;

  /** The ports before this offset are for clients, and the others for the nodes. */
  private static final int NODE_PORTS = 3;

  public static final int MAX_REPLICAS = PORTS - NODE_PORTS - 1;

  public InstanceSpec {
    hosts = List.copyOf(hosts);
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }

  /** An instance for a team. */
  public InstanceSpec(
      List<String> hosts,
      int replicas,
      int firstPort,
      int ownPort,
      boolean deletionProtected,
      Map<String, String> settings) {
    this(hosts, replicas, firstPort, ownPort, deletionProtected, settings, false);
  }

  /** Without a block, it has one node and no port but its own, like a branch of release 0.5. */
  public boolean hasBlock() {
    return firstPort != 0;
  }

  public int primaryPort() {
    return ownPort == 0 ? firstPort : ownPort;
  }

  /** Leads to a replica, or without one to the primary in read-only mode. */
  public int readPort() {
    return hasBlock() ? firstPort + 1 : ownPort;
  }

  public int proxyPort() {
    return firstPort + 2;
  }

  /** The replication port of a host's node, numbered from 0. */
  public int nodePort(int index) {
    return hasBlock() ? firstPort + NODE_PORTS + index : 0;
  }

  /** Each of several hosts runs one node, whose replication and link ports precede this one. */
  public int relayPort() {
    return nodePort(2);
  }

  public boolean inBlock(int port) {
    return hasBlock() && port >= firstPort && port < firstPort + PORTS;
  }

  public boolean hasPort(int port) {
    return port == ownPort || inBlock(port);
  }

  public boolean sharesPortWith(InstanceSpec other) {
    return inBlock(other.firstPort)
        || other.inBlock(firstPort)
        || inBlock(other.ownPort)
        || other.inBlock(ownPort)
        || (ownPort != 0 && ownPort == other.ownPort && !Collections.disjoint(hosts, other.hosts));
  }

  public InstanceSpec withPorts(int first, int own) {
    return new InstanceSpec(hosts, replicas, first, own, deletionProtected, settings, trusted);
  }

  /** For several hosts, each of which runs one node. */
  public InstanceSpec withHosts(List<String> names) {
    return new InstanceSpec(
        names, names.size() - 1, firstPort, ownPort, deletionProtected, settings, trusted);
  }

  public InstanceSpec withSettings(Map<String, String> values) {
    return new InstanceSpec(
        hosts, replicas, firstPort, ownPort, deletionProtected, values, trusted);
  }

  public InstanceSpec withTrust(boolean value) {
    return new InstanceSpec(
        hosts, replicas, firstPort, ownPort, deletionProtected, settings, value);
  }
}
