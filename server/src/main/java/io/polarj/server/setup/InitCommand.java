package io.polarj.server.setup;

import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.Host;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.SecurityDirectory;
import io.polarj.server.config.StartException;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.security.CertificateAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code polarj init}. It validates everything before it writes anything. */
@Command(
    name = "init",
    mixinStandardHelpOptions = true,
    description = {
      "Write a bundle for each host of a cluster: topology, identity, certificates and systemd unit.",
      "Run it again to add hosts, to renew the certificates, or after editing DIR/topology.conf."
    })
public final class InitCommand implements Runnable {
  private static final String AUTHORITY = "ca";
  private static final int POLARCTRL_HOSTS = 3;
  private static final Duration VALIDITY = Duration.ofDays(365);

  private static final String FAILOVER = FailoverKeys.FAILOVER_TIMEOUT.name();

  /**
   * Below the default, because only this timeout detects a lost host. It exceeds the 0.8 s lease.
   */
  public static final String FAILOVER_TIMEOUT = "2s";

  @Spec private CommandSpec spec;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      required = true,
      description = "Where the topology, the certificate authority and the bundles are kept.")
  private Path directory;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The primary's port on every host (default: 3406).")
  private Optional<Integer> port = Optional.empty();

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A setting for all hosts; repeatable.")
  private List<String> settings = List.of();

  @Option(
      names = "--disk",
      paramLabel = "DIR",
      description = "A disk directory on each new host; repeatable (default: the data directory).")
  private List<Path> disks = List.of();

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description =
          "Where the hosts have the package (default: as last time, at first /opt/polarj).")
  private Optional<Path> home = Optional.empty();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The hosts' data directory (default: as last time, at first /var/lib/polarj).")
  private Optional<Path> data = Optional.empty();

  @Parameters(
      paramLabel = "HOST=ADDRESS[@ZONE]",
      description =
          "The hosts of a new cluster, at least three, or hosts to add to an existing one.")
  private List<String> hosts = List.of();

  @Override
  public void run() {
    Path file = directory.resolve(TopologyFile.FILE);
    try {
      Installation installation = Installation.read(directory, home, data);
      boolean dedicated =
          Files.exists(file)
              ? hasDedicatedHost(TopologyFile.read(file))
              : HostSizes.dedicatesNewHosts();
      TopologyFile topology =
          TopologyFile.parse(
              file, Files.exists(file) ? extended(TopologyFile.read(file)) : created());
      List<Bundle> bundles =
          topology.hosts().stream().map(host -> bundle(topology, host, installation)).toList();
      CertificateAuthority authority = new CertificateAuthority(directory.resolve(AUTHORITY));
      topology.copyTo(directory);
      installation.write(directory);
      authority.add(
          topology.hosts().stream()
              .collect(Collectors.toMap(Host::name, host -> addresses(authority, host))));
      for (Bundle bundle : bundles) {
        bundle.write(authority.issue(bundle.host().name(), List.of(), VALIDITY), dedicated);
      }
      report(bundles);
    } catch (IOException e) {
      throw new StartException("cannot write the bundles to " + directory + ": " + e, e);
    }
  }

  /** The hosts that join a cluster are sized as its others are. */
  private boolean hasDedicatedHost(TopologyFile topology) {
    return topology.hosts().stream()
        .anyMatch(host -> HostSizes.isDedicated(directory.resolve(host.name())));
  }

  private Bundle bundle(TopologyFile topology, Host host, Installation installation) {
    CertificateAuthority.checkNames(host.name(), List.of(host.address()));
    if (Set.of(AUTHORITY, TopologyFile.FILE, Installation.FILE).contains(host.name())) {
      throw new StartException("the host name '" + host.name() + "' is reserved; choose another");
    }
    return Bundle.of(directory.resolve(host.name()), topology, host, installation);
  }

  /** Keeps the names that {@code polarj certs} has added. */
  private static List<String> addresses(CertificateAuthority authority, Host host) {
    return Stream.concat(
            Stream.of(host.address()),
            authority.hosts().getOrDefault(host.name(), List.of()).stream())
        .distinct()
        .toList();
  }

  private String created() {
    if (hosts.isEmpty()) {
      throw new StartException(
          "there is no cluster in " + directory + "; name at least three hosts to create one");
    }
    StringBuilder text =
        new StringBuilder("# After a change, run `polarj init` again and install the bundles.\n");
    text.append("cluster.id = %016x\n".formatted(new SecureRandom().nextLong() | 1));
    port.ifPresent(number -> text.append("port = " + number + "\n"));
    if (settings.stream()
        .noneMatch(setting -> setting.toLowerCase(Locale.ROOT).startsWith(FAILOVER + "="))) {
      text.append(line(FAILOVER, FAILOVER_TIMEOUT));
    }
    for (String setting : settings) {
      String[] parts = split(setting, "KEY=VALUE");
      text.append(line(parts[0], parts[1]));
    }
    Set<String> polarCtrlZones = new HashSet<>();
    for (int i = 0; i < hosts.size(); i++) {
      String[] host = split(hosts.get(i), "HOST=ADDRESS");
      boolean polarCtrl =
          polarCtrlZones.size() < POLARCTRL_HOSTS && polarCtrlZones.add(zone(host).orElse(host[0]));
      text.append(section(host, i + 1, polarCtrl));
    }
    return text.toString();
  }

  /** Running hosts do not know a new PolarCtrl instance, so an added host gets none. */
  private String extended(TopologyFile topology) {
    if (!CertificateAuthority.exists(directory.resolve(AUTHORITY))) {
      throw new StartException(
          "%s has a topology, but no certificate authority; restore %s, or use another --dir for a new cluster"
              .formatted(directory, directory.resolve(AUTHORITY)));
    }
    if (port.isPresent() || !settings.isEmpty() || (hosts.isEmpty() && !disks.isEmpty())) {
      throw new StartException(
          "the cluster exists; edit "
              + topology.path()
              + " instead of using --port, --set or --disk");
    }
    StringBuilder text = new StringBuilder(topology.text().stripTrailing()).append('\n');
    int id = highestId(topology);
    for (String host : hosts) {
      String[] parts = split(host, "HOST=ADDRESS");
      if (topology.hosts().stream().anyMatch(known -> known.name().equals(parts[0]))) {
        throw new StartException(
            "%s already has the host %s; name only hosts to add"
                .formatted(topology.path(), parts[0]));
      }
      text.append(section(parts, ++id, false));
    }
    return text.toString();
  }

  /** PolarCtrl remembers the ChunkServers of a removed host, whose bundle still has its ID. */
  private int highestId(TopologyFile topology) {
    IntStream removed =
        new CertificateAuthority(directory.resolve(AUTHORITY))
            .hosts().keySet().stream()
                .map(directory::resolve)
                .map(ClusterIdentity::read)
                .filter(Objects::nonNull)
                .mapToInt(identity -> identity.hosts().self().id());
    return IntStream.concat(removed, topology.hosts().stream().mapToInt(Host::id))
        .max()
        .orElseThrow();
  }

  private String section(String[] host, int id, boolean polarCtrl) {
    String address = host[1].split("@", 2)[0];
    CertificateAuthority.checkNames(host[0], List.of(address));
    StringBuilder text = new StringBuilder("\n[host " + host[0] + "]\n");
    text.append(line("id", "" + id)).append(line("address", address));
    zone(host).ifPresent(zone -> text.append(line("zone", zone)));
    text.append(line("roles", (polarCtrl ? "polarctrl, " : "") + "storage, database, proxy"));
    for (int i = 0; i < disks.size(); i++) {
      text.append(line("disk." + (i + 1), Installation.plain(disks.get(i))));
    }
    return text.toString();
  }

  private static Optional<String> zone(String[] host) {
    return Stream.of(host[1].split("@", 2)).skip(1).findFirst();
  }

  private static String[] split(String argument, String form) {
    if (!argument.matches("\\w[\\w.@-]*=\\P{Cntrl}*")) {
      throw new StartException("'" + argument + "' does not have the form " + form);
    }
    return argument.split("=", 2);
  }

  private static String line(String key, String value) {
    return key + " = " + value.replace("\\", "\\\\") + "\n";
  }

  private void report(List<Bundle> bundles) {
    PrintWriter out = spec.commandLine().getOut();
    bundles.forEach(bundle ->
        out.printf("%s: the bundle of %s%n", bundle.directory(), bundle.host().address()));
    out.printf(
        "Copy each bundle to its host, and run `sudo BUNDLE/install` or `polarj up --data BUNDLE`.%n"
            + "The admin token and root's password are in %s.%n"
            + "Clients verify the hosts with %s.%n"
            + "Keep %s private, and keep it for renewals and new hosts.%n",
        directory.resolve(AUTHORITY).resolve(SecurityDirectory.SECRETS_FILE),
        directory.resolve(AUTHORITY).resolve(MutualTls.AUTHORITY_FILE),
        directory);
    out.flush();
  }
}
