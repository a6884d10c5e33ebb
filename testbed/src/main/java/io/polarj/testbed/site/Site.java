package io.polarj.testbed.site;

import io.polarj.polarctrl.topology.Member;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.ctl.HostCommand;
import io.polarj.server.setup.InitCommand;
import io.polarj.testbed.support.Commands;
import io.polarj.testbed.support.Programs;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Hosts on a bridge inside a {@link Sandbox}, and an operator's commands for them. Clients and
 * commands have the bridge's own address, so they outlive every host. A parameter {@code via} is a
 * running host, whose data directory a command uses.
 */
@NullMarked
public class Site {
  static final String SUBNET = "10.0.0.";
  static final String BRIDGE = "site";
  static final Duration POLL = Duration.ofMillis(200);
  public static final String OUTSIDE = SUBNET + 254;
  public static final int PORT = 3406;
  public static final int PROXY_PORT = PORT + 99;

  /**
   * Over a dozen JVMs share the processors. Failure detection of the database keeps its defaults.
   */
  public static final String SHARED_MACHINE =
      """
      replica.buffer.pool.size = 16M
      loop.idle = block
      raft.election = 1s
      """;

  private final List<SiteHost> hosts = new ArrayList<>();
  private final Path root;
  private final long startNanos = System.nanoTime();
  private int clusters;
  private volatile boolean starting;

  public Site(Path root) {
    this.root = root;
    Programs.run("mount", "-t", "tmpfs", "none", "/run"); // for the names of the namespaces
    SiteHost.ip("link set lo up");
    SiteHost.ip("link add " + BRIDGE + " address 02:00:00:00:00:fe type bridge");
    SiteHost.ip("addr add " + OUTSIDE + "/24 dev " + BRIDGE);
    SiteHost.ip("link set " + BRIDGE + " up");
  }

  public Path root() {
    return root;
  }

  public List<SiteHost> hosts() {
    return List.copyOf(hosts);
  }

  public List<SiteHost> others(SiteHost host) {
    return hosts.stream().filter(other -> other != host).toList();
  }

  /** Connects another machine, which has no data directory yet. */
  public SiteHost addHost() {
    SiteHost host = new SiteHost(hosts.isEmpty() ? 1 : hosts.getLast().id() + 1, root);
    hosts.add(host);
    return host;
  }

  public void removeHost(SiteHost stopped) {
    hosts.remove(stopped);
  }

  /** The directory of {@code polarj init} for the newest cluster. */
  public Path bundles() {
    return root.resolve("bundles-" + clusters);
  }

  /**
   * Writes the bundles of a new cluster on all hosts. {@code settings} has one on each line, and a
   * later line replaces an earlier one.
   */
  public void initCluster(String settings) {
    Map<String, String> options = new LinkedHashMap<>();
    for (String line : (SHARED_MACHINE + settings).lines().toList()) {
      String[] parts = line.split(" *= *", 2);
      options.put(parts[0], "--set=" + String.join("=", parts));
    }
    clusters++;
    init(hosts, options.values().toArray(String[]::new));
  }

  /** Runs {@code polarj init} on this cluster's directory, for these new hosts. */
  public void init(List<SiteHost> added, String... options) {
    List<String> line = new ArrayList<>(List.of("--dir", bundles().toString()));
    added.forEach(host -> line.add(host.name() + "=" + host.address()));
    line.addAll(List.of(options));
    Commands.run(new InitCommand(), line.toArray(String[]::new));
  }

  /** Copies each host's bundle to its data directory. */
  public void install(List<SiteHost> some) {
    for (SiteHost host : some) {
      Programs.run("cp", "-aT", bundles().resolve(host.name()).toString(), host.data().toString());
    }
  }

  public void start(List<SiteHost> some) throws IOException {
    starting = true;
    for (SiteHost host : some) {
      host.start();
    }
    some.forEach(SiteHost::awaitReady);
    awaitHealthy(some.getFirst());
    starting = false;
  }

  public boolean isStarting() {
    return starting;
  }

  /** A takeover can outlast the command's patience on a slow machine, so it is repeated. */
  public void awaitHealthy(SiteHost via) {
    Waits.retry(
        "the cluster does not become healthy",
        () -> Commands.run(new HostCommand(), "wait", "--timeout=20", "--data=" + via.data()));
  }

  public SiteHost primary(SiteHost via) {
    try (TopologyConnection topology = RemoteCtrl.topology(via.data())) {
      return hostAt(awaitPrimary(topology).replicationAddress().host());
    }
  }

  public SiteHost activePolarCtrl(SiteHost via) {
    try (TopologyConnection topology = RemoteCtrl.topology(via.data())) {
      awaitPrimary(topology);
      return hostAt(topology.activePolarCtrl().host());
    }
  }

  public void makePrimary(SiteHost host) {
    try (TopologyConnection topology = RemoteCtrl.topology(host.data())) {
      Waits.retry(
          host + " does not become the primary",
          () -> {
            if (!awaitPrimary(topology).name().equals(host.node())
                && !topology.switchOver(host.node(), Waits.LIMIT).name().equals(host.node())) {
              throw new StartException("another node took over");
            }
          });
    }
  }

  private static Member awaitPrimary(TopologyConnection topology) {
    return Waits.forView(topology, view -> view.servingPrimary().isPresent(), "no primary served")
        .servingPrimary()
        .orElseThrow();
  }

  private SiteHost hostAt(String address) {
    return hosts.stream().filter(host -> host.address().equals(address)).findAny().orElseThrow();
  }

  public String rootPassword() {
    return Settings.read(hosts.getFirst().data()).users().getOrDefault("root", "");
  }

  /** Prints a line with the age of the site. */
  public void log(String message) {
    System.out.printf(
        "[%3d s] %s%n", Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), message);
  }
}
