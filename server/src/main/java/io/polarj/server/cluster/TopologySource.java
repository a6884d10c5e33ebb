package io.polarj.server.cluster;

import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.ProcessKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.config.UpOptions;
import io.polarj.server.config.VolumeKeys;
import io.polarj.server.role.CtrlStoreChoice;
import io.polarj.server.security.ClusterSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** The origin of a host's topology: the options of {@code polarj up}, or a topology file. */
public abstract sealed class TopologySource {
  private TopologySource() {}

  /** A cluster of one host, which its first start creates from the settings. */
  public static TopologySource options(int readers, int port) {
    return new Options(readers, port);
  }

  /** One host of a topology file. Both default to those of the directory's previous start. */
  public static TopologySource file(Path data, Optional<Path> file, Optional<String> host) {
    return file(data, file, host, /* replace= */ false);
  }

  /** With {@code replace}, the host's absent disks are lost, and not merely unmounted. */
  public static TopologySource file(
      Path data, Optional<Path> file, Optional<String> host, boolean replace) {
    TopologyFile topology =
        TopologyFile.read(file.orElse(data.resolve(TopologyFile.FILE)).toAbsolutePath());
    return new File(
        topology,
        host.or(() -> ClusterIdentity.hostName(data)).orElseGet(topology::localHostName),
        replace);
  }

  /** The options that select this source on a command line. */
  abstract List<String> arguments();

  /** Reads and validates the configuration, and changes nothing. */
  abstract HostPlan read(Path data);

  /** Whether this start dedicates the host although no option asks for it. */
  boolean dedicatesHost(Path data) {
    return false;
  }

  /** Makes the options of a successful start the defaults of the next, unless a file holds them. */
  public void remember(Path data, boolean processes) throws IOException {}

  /** Stores what the host's roles and tools read, apart from the identity. */
  void store(Path data) throws IOException {}

  private static final class Options extends TopologySource {
    private static final int MAX_READERS = 15;

    private final int readers;
    private final int port;

    Options(int readers, int port) {
      if (readers < 0 || readers > MAX_READERS) {
        throw new StartException("--readers " + readers + " is not in 0.." + MAX_READERS);
      }
      this.readers = readers;
      this.port = port;
    }

    @Override
    List<String> arguments() {
      return List.of("--readers", "" + readers, "--port", "" + port);
    }

    @Override
    HostPlan read(Path data) {
      Settings settings = Settings.read(data);
      ClusterIdentity cluster = ClusterIdentity.read(data);
      if (cluster == null) {
        KnownDisks.requireNoCluster(data);
        cluster =
            new ClusterIdentity(
                    new SecureRandom().nextLong() | 1,
                    settings.get(ProcessKeys.INTERNAL_HOST),
                    port + ClusterIdentity.INTERNAL_PORT_DISTANCE,
                    settings.chunkServers())
                .withMode(settings.get(VolumeKeys.STORAGE_MODE));
      }
      return new OneHostPlan(
          data, cluster, settings, new Ports(settings.get(ClientKeys.MYSQL_HOST), port, readers));
    }

    @Override
    public void remember(Path data, boolean processes) throws IOException {
      new UpOptions(port, readers, processes).remember(data);
    }
  }

  private static final class File extends TopologySource {
    private final TopologyFile topology;
    private final String host;
    private final boolean replace;

    File(TopologyFile topology, String host, boolean replace) {
      this.topology = topology;
      this.host = host;
      this.replace = replace;
    }

    @Override
    List<String> arguments() {
      return List.of(
          "--topology", topology.path().toString(), "--host", host, "--replace=" + replace);
    }

    @Override
    HostPlan read(Path data) {
      ClusterIdentity cluster = topology.identity(host);
      cluster.requireMatches(data);
      new KnownDisks(data, cluster).requireSameCluster();
      Settings settings = Settings.read(data, topology, host);
      ClusterSecurity.requireClosed(settings);
      new CtrlStoreChoice(data, cluster, settings).checkFailover();
      Ports ports = new Ports(settings.get(ClientKeys.MYSQL_HOST), cluster.primaryPort(), 1);
      return new MultiHostPlan(data, cluster, settings, ports);
    }

    /** A replaced host may belong to a cluster that has never sized itself. */
    @Override
    boolean dedicatesHost(Path data) {
      return HostSizes.dedicatesNewHosts() && !replace && ClusterIdentity.hostName(data).isEmpty();
    }

    @Override
    void store(Path data) throws IOException {
      topology.copyTo(data);
      KnownDisks disks = new KnownDisks(data, topology.identity(host));
      if (ClusterIdentity.hostName(data).isEmpty()) {
        // After a crash, an identity without this record would mean that the host has had disks.
        disks.startRecord(List.of());
      }
      if (replace) {
        disks.allowReplacement();
      }
    }
  }
}
