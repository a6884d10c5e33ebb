package io.polarj.server.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host of a cluster, usually from the {@link TopologyFile}.
 *
 * @param id numbers the host's database node and ChunkServers
 * @param address where other hosts and clients reach it
 * @param bind where its roles listen
 * @param zone empty if the topology names no zones
 * @param rack empty if the host is a failure domain of its own
 * @param disks the directory of each ChunkServer, by node number; relative to the data directory
 */
public record Host(
    String name,
    int id,
    String address,
    String bind,
    String zone,
    String rack,
    Set<Role> roles,
    SortedMap<Integer, Path> disks) {
  /** Disk D of host H belongs to ChunkServer {@code H * NODES_PER_HOST + D}. */
  static final int NODES_PER_HOST = 100;

  /** What a host can run. */
  public enum Role {
    POLARCTRL,
    STORAGE,
    DATABASE,
    PROXY;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public boolean runs(Role role) {
    return roles.contains(role);
  }

  /** The name of the host's database node. */
  public String node() {
    return "node-" + id;
  }

  public String failureDomain() {
    return Stream.of(zone, rack, name)
        .filter(level -> !level.isEmpty())
        .collect(Collectors.joining("/"));
  }

  public boolean ownsChunkServer(int node) {
    return node / NODES_PER_HOST == id;
  }

  /** Whether its address or its bind address belongs to this machine. */
  public boolean isOnThisMachine() {
    return isLocal(address) || isLocal(bind);
  }

  private static boolean isLocal(String address) {
    try {
      InetAddress ip = InetAddress.getByName(address);
      return ip.isLoopbackAddress() || NetworkInterface.getByInetAddress(ip) != null;
    } catch (IOException e) {
      return false; // Another host's name need not resolve yet.
    }
  }
}
