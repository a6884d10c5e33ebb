package io.polarj.server.cluster;

import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Keys;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.security.ClusterSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The origin of a host's topology: the options of {@code polarj up}, or a topology file. */
public abstract sealed class TopologySource {
  private TopologySource() {}

  /** A cluster of one host, which its first start creates from the settings. */
  public static TopologySource options(int readers, int port) {
    return new Options(readers, port);
  }

  /** One host of a topology file. Both default to those of the directory's previous start. */
  public static TopologySource file(Path data, Optional<Path> file, Optional<String> host) {
    TopologyFile topology =
        TopologyFile.read(file.orElse(data.resolve(TopologyFile.FILE)).toAbsolutePath());
    return new File(
        topology, host.or(() -> ClusterIdentity.hostName(data)).orElseGet(topology::localHostName));
  }

  /** The options that select this source on a command line. */
  abstract List<String> arguments();

  /** Reads and validates the configuration, and changes nothing. */
  abstract HostPlan read(Path data);

  /** Checks what may change without a change of the configuration: ports, mounts and free space. */
  abstract void checkMachine(HostPlan plan, boolean created);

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
                    settings.get(Keys.INTERNAL_HOST),
                    port + ClusterIdentity.INTERNAL_PORT_DISTANCE,
                    settings.chunkServers())
                .withMode(settings.get(Keys.STORAGE_MODE));
      }
      return new HostPlan(
          data, cluster, settings, new Ports(settings.get(Keys.MYSQL_HOST), port, readers));
    }

    @Override
    void checkMachine(HostPlan plan, boolean created) {
      String choose = "choose others with --port";
      Path data = plan.data();
      plan.checkPorts(
          choose,
          created
              ? "it was assigned to this cluster at creation ("
                  + data.resolve(ClusterIdentity.FILE)
                  + "): stop the process that uses it"
              : choose);
      if (!created) {
        RestoredDatabase restored = new RestoredDatabase(data);
        checkSpace(
            data,
            plan.settings().newClusterBytes()
                + (restored.pending()
                    ? 3 * restored.requireFits(plan.settings().volumeBytes())
                    : 0));
      }
    }

    private static void checkSpace(Path data, long needed) {
      try {
        long free = Files.getFileStore(data).getUsableSpace();
        if (free < needed) {
          throw new StartException(
              "%s has %d MiB of disk free and a new cluster needs %d: free some or choose another directory with --data"
                  .formatted(data, free >> 20, needed >> 20));
        }
      } catch (IOException e) {
        throw new StartException("cannot determine the free disk space for " + data + ": " + e, e);
      }
    }
  }

  private static final class File extends TopologySource {
    private static final Logger LOG = LoggerFactory.getLogger(TopologySource.class);

    private final TopologyFile topology;
    private final String host;

    File(TopologyFile topology, String host) {
      this.topology = topology;
      this.host = host;
    }

    @Override
    List<String> arguments() {
      return List.of("--topology", topology.path().toString(), "--host", host);
    }

    @Override
    HostPlan read(Path data) {
      ClusterIdentity cluster = topology.identity(host);
      cluster.requireMatches(data);
      new KnownDisks(data, cluster).requireSameCluster();
      Settings settings = Settings.read(data, topology, host);
      ClusterSecurity.requireClosed(settings);
      if (cluster.polarCtrlInstances().size() == 1) {
        LOG.warn("only one host has the role polarctrl: no failover is possible while it is down");
      } else if (cluster.hosts().self().runs(Host.Role.POLARCTRL)
          && isLocal(settings.get(Keys.CTRL_DATABASE))) {
        throw new StartException(
            "several hosts with the role polarctrl cannot share an H2 file: remove ctrl.database"
                + " to use the built-in store, or name a PostgreSQL or MariaDB database");
      }
      return new HostPlan(
          data,
          cluster,
          settings,
          new Ports(settings.get(Keys.MYSQL_HOST), cluster.primaryPort(), 1));
    }

    /** Whether each instance would get a database of its own, and so become active. */
    private static boolean isLocal(String url) {
      return url.matches("(?i)jdbc:h2:(?!tcp:|ssl:).*");
    }

    @Override
    void checkMachine(HostPlan plan, boolean created) {
      for (int node : plan.cluster().localChunkServers()) {
        Path disk = plan.cluster().diskDirectory(plan.data(), node);
        if (!Files.isDirectory(disk)) {
          throw new StartException(
              "the disk directory " + disk + " does not exist; mount or create it");
        }
      }
      String remedy = "check this host's address, bind and port in the topology";
      plan.checkPorts(remedy, remedy);
    }

    @Override
    void store(Path data) throws IOException {
      topology.copyTo(data);
    }
  }
}
