package io.polarj.server.config;

import java.util.List;

/** The hosts of a multi-host cluster in the order of their file, and the one that this is. */
public record Hosts(List<Host> all, Host self) {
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
