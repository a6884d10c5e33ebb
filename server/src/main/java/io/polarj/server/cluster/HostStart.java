package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.proxy.LinkSockets;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Host;
import io.polarj.server.config.Hosts;
import io.polarj.server.config.Keys;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.SupportedPlatform;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.proxy.ProxyRole;
import io.polarj.server.security.ClusterSecurity;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of one host of a multi-host cluster. Everything that can be checked locally is checked
 * before the directory's copy of the topology is replaced.
 */
public record HostStart(
    Path data, TopologyFile topology, String host, Optional<StandbySetup> standby)
    implements Launch {
  private static final Logger LOG = LoggerFactory.getLogger(HostStart.class);

  /** The file and the host's name default to those of the directory's previous start. */
  public static HostStart of(
      Path data, Optional<Path> file, Optional<String> host, Optional<StandbySetup> standby) {
    TopologyFile topology =
        TopologyFile.read(file.orElse(data.resolve(TopologyFile.FILE)).toAbsolutePath());
    String name = host.or(() -> ClusterIdentity.hostName(data)).orElseGet(topology::localHostName);
    return new HostStart(data, topology, name, standby);
  }

  @Override
  public List<String> options() {
    return List.of("--topology", topology.path().toString(), "--host", host);
  }

  @Override
  public Cluster run(Consumer<String> progress) {
    SupportedPlatform.require();
    DataDirectory directory = DataDirectory.open(data);
    try {
      ClusterIdentity cluster = topology.identity(host);
      cluster.requireMatches(data);
      new KnownDisks(data, cluster).requireSameCluster();
      Settings settings = Settings.read(data, topology, host);
      settings.warnings().forEach(LOG::warn);
      ClusterSecurity.requireClosed(settings);
      checkRoles(cluster, settings);
      Ports ports = new Ports(settings.get(Keys.MYSQL_HOST), cluster.primaryPort(), 1);
      checkPorts(cluster, settings, ports);
      BackupTargets.archive(settings)
          .ifPresent(store -> progress.accept("redo archive " + store.location()));
      List<Branch> branches = Branch.list(data);
      record(directory, cluster);
      directory.writeSqlAddress(new Address(settings.sqlHost(), ports.primary()));
      Cluster roles = HostCluster.start(data, cluster, settings, ports, standby, progress);
      return new ClusterStart.Locked(roles, Branch.startAll(branches, progress), directory);
    } catch (RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  private void checkRoles(ClusterIdentity cluster, Settings settings) {
    Hosts hosts = cluster.hosts().orElseThrow();
    if (cluster.polarCtrlInstances().size() == 1) {
      LOG.warn("only one host has the role polarctrl: no failover is possible while it is down");
    } else if (hosts.self().runs(Host.Role.POLARCTRL)
        && isLocal(settings.get(Keys.CTRL_DATABASE))) {
      throw new StartException(
          "several hosts with the role polarctrl need one PostgreSQL or MariaDB database: set"
              + " ctrl.database, or give the role to one host only");
    }
    RestoredDatabase restored = new RestoredDatabase(data);
    if (restored.pending()) {
      if (!hosts.self().equals(hosts.founder())) {
        throw new StartException(
            "a backup must be restored on the first database host of the topology, "
                + hosts.founder().name());
      }
      restored.requireFits(settings.volumeBytes());
    }
    for (int node : cluster.localChunkServers()) {
      Path disk = cluster.diskDirectory(data, node);
      if (!Files.isDirectory(disk)) {
        throw new StartException(
            "the disk directory " + disk + " does not exist; mount or create it");
      }
    }
  }

  /** Whether each instance would get a database of its own, and so become active. */
  private static boolean isLocal(String url) {
    return url.isEmpty() || url.matches("(?i)jdbc:h2:(?!tcp:|ssl:).*");
  }

  private static void checkPorts(ClusterIdentity cluster, Settings settings, Ports ports) {
    String remedy = "check this host's address, bind and port in the topology";
    Host self = cluster.hosts().orElseThrow().self();
    for (int port = ports.primary(); port <= ports.readOnlyPrimary(); port++) {
      Ports.checkFree(ports.host(), port, remedy);
    }
    if (self.runs(Host.Role.PROXY)) {
      ProxyRole.port(settings, ports.primary())
          .ifPresent(port ->
              Ports.checkFree(ports.host(), port, "choose another with the setting proxy.port"));
    }
    List<Integer> internal = new ArrayList<>();
    cluster.localChunkServers().forEach(node -> internal.add(cluster.chunkServer(node).port()));
    if (self.runs(Host.Role.DATABASE)) {
      internal.addAll(List.of(cluster.announcer().port(), cluster.relayPort()));
      internal.add(LinkSockets.port(cluster.announcer()));
    }
    if (self.runs(Host.Role.POLARCTRL)) {
      internal.add(cluster.localPolarCtrl().port());
      if (settings.adminApi()) {
        Ports.checkFree(settings.get(Keys.CTRL_HTTP_HOST), cluster.adminPort(), remedy);
      }
    }
    internal.forEach(port -> Ports.checkFree(self.bind(), port, remedy));
  }

  /** The nodes that this host also had at its previous start. */
  private List<Integer> existingDisks(ClusterIdentity cluster) {
    ClusterIdentity previous = ClusterIdentity.read(data);
    return cluster.localChunkServers().stream()
        .filter(node -> previous != null && previous.localChunkServers().contains(node))
        .toList();
  }

  /** The identity comes last: a directory that has one also has a topology. */
  private void record(DataDirectory directory, ClusterIdentity cluster) {
    try {
      directory.restrictIfDedicated();
      List<Integer> existing = existingDisks(cluster);
      topology.copyTo(data);
      cluster.write(data);
      new KnownDisks(data, cluster).startRecord(existing);
    } catch (IOException e) {
      throw new StartException("cannot write to " + data + ": " + e, e);
    }
  }
}
