package io.polarj.server.config;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The hosts of a cluster in the order of their topology, and the one that this is. */
public record Hosts(List<Host> all, Host self) {
  /** The topology of a one-host cluster: host 0 has every role, and its disks in its directory. */
  static Hosts single(String address, int chunkServers) {
    SortedMap<Integer, Path> disks = new TreeMap<>();
    IntStream.rangeClosed(1, chunkServers).forEach(node -> disks.put(node, Path.of("")));
    Host host =
        new Host("local", 0, address, address, "", "", EnumSet.allOf(Host.Role.class), disks);
    return new Hosts(List.of(host), host);
  }

  public List<Host> running(Host.Role role) {
    return all.stream().filter(host -> host.runs(role)).toList();
  }

  /** The host that creates the volume and fills it, in a new cluster. */
  public Host founder() {
    return running(Host.Role.DATABASE).getFirst();
  }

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
}
