package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Keys;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.SupportedPlatform;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeAccess;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What {@code polarj up} was asked for, and its start: directory locked, settings and ports
 * checked, identity made if the cluster is new, then the roles.
 */
public record ClusterStart(
    Path data, int readers, int port, boolean processes, Optional<StandbySetup> standby)
    implements Launch {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterStart.class);

  private static final int HIGHEST_READERS = 15;

  public ClusterStart {
    if (readers < 0 || readers > HIGHEST_READERS) {
      throw new StartException("--readers " + readers + " is not in 0.." + HIGHEST_READERS);
    }
  }

  public ClusterStart(Path data, int readers, int port, boolean processes) {
    this(data, readers, port, processes, Optional.empty());
  }

  @Override
  public List<String> options() {
    return List.of(
        "--readers",
        "" + readers,
        "--port",
        "" + port,
        processes ? "--processes" : "--no-processes");
  }

  @Override
  public Cluster run(Consumer<String> progress) {
    SupportedPlatform.require();
    DataDirectory directory = DataDirectory.open(data);
    try {
      Settings settings = Settings.read(data);
      settings.warnings().forEach(LOG::warn);
      BackupTargets.archive(settings)
          .ifPresent(store -> progress.accept("redo archive " + store.location()));
      RestoredDatabase restored = new RestoredDatabase(data);
      List<Branch> branches = Branch.list(data);
      Ports ports = new Ports(settings.get(Keys.MYSQL_HOST), port, readers);
      ports.checkFree();
      var _ = ports.proxy(settings);
      ClusterIdentity known = ClusterIdentity.read(data);
      if (known == null) {
        KnownDisks.requireNoCluster(data);
      }
      ClusterIdentity identity = known == null ? newIdentity(settings) : known;
      checkInternalPorts(
          identity,
          settings,
          known == null
              ? "choose others with --port"
              : "it is this cluster's own since it was made ("
                  + data.resolve(ClusterIdentity.FILE)
                  + "): stop what uses it");
      if (known == null) {
        checkSpace(
            settings.newClusterBytes()
                + (restored.pending() ? 3 * restored.requireFits(settings.volumeBytes()) : 0));
        standby.ifPresent(setup -> setup.checkSource(settings));
        create(directory, identity);
      }
      KnownDisks disks = new KnownDisks(data, identity);
      disks.startRecord(known == null ? List.of() : identity.localChunkServers());
      disks.requireMajority();
      directory.writeSqlAddress(new Address(settings.sqlHost(), port));
      Consumer<Networks> prepareVolume =
          networks -> {
            if (restored.pending()) {
              importRestored(data, identity, settings, networks, progress);
            }
            standby.ifPresent(setup ->
                setup.prepare(identity, settings, networks, new Address(settings.sqlHost(), port)));
          };
      Cluster cluster =
          processes
              ? ProcessCluster.start(data, identity, settings, ports, prepareVolume, progress)
              : EmbeddedCluster.start(data, identity, settings, ports, prepareVolume, progress);
      return new Locked(cluster, Branch.startAll(branches, progress), directory);
    } catch (RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  static void importRestored(
      Path data,
      ClusterIdentity identity,
      Settings settings,
      Networks networks,
      Consumer<String> progress) {
    try (VolumeAccess access =
        VolumeAccess.readWrite(
            "restore",
            identity,
            networks,
            null,
            settings.volumeBytes(),
            settings.chunkBytes(),
            () -> {})) {
      new RestoredDatabase(data).importInto(access.fileSystem(), progress);
    } catch (IOException e) {
      throw new StartException(
          "cannot copy the restored database into the volume: "
              + e.getMessage()
              + "; check the free space, volume.size and disk.size",
          e);
    }
  }

  private ClusterIdentity newIdentity(Settings settings) {
    return new ClusterIdentity(
        new SecureRandom().nextLong() | 1,
        settings.get(Keys.INTERNAL_HOST),
        port + ClusterIdentity.INTERNAL_PORT_DISTANCE,
        settings.chunkServers());
  }

  private void checkSpace(long needed) {
    try {
      long free = Files.getFileStore(data).getUsableSpace();
      if (free < needed) {
        throw new StartException(
            "%s has %d MiB of disk free and a new cluster needs %d: free some or choose another directory with --data"
                .formatted(data, free >> 20, needed >> 20));
      }
    } catch (IOException e) {
      throw new StartException("can't tell how much disk is free for " + data + ": " + e, e);
    }
  }

  private void create(DataDirectory directory, ClusterIdentity identity) {
    try {
      directory.restrictIfDedicated();
      identity.write(data);
    } catch (IOException e) {
      throw new StartException("can't write to " + data + ": " + e, e);
    }
  }

  private static void checkInternalPorts(
      ClusterIdentity identity, Settings settings, String wayOut) {
    Ports.checkFree(identity.host(), identity.polarCtrl().port(), wayOut);
    Ports.checkFree(identity.host(), identity.announcer().port(), wayOut);
    if (settings.adminApi()) {
      Ports.checkFree(settings.get(Keys.CTRL_HTTP_HOST), identity.adminPort(), wayOut);
    }
    for (int node = 1; node <= identity.chunkServers(); node++) {
      Ports.checkFree(identity.host(), identity.chunkServer(node).port(), wayOut);
    }
  }

  /** A cluster that holds its directory until it is closed. */
  record Locked(Cluster cluster, List<String> branches, DataDirectory directory)
      implements Cluster {
    @Override
    public List<String> endpoints() {
      return Stream.concat(cluster.endpoints().stream(), branches.stream()).toList();
    }

    @Override
    public void close() {
      try (directory;
          cluster) {
        Branch.stopAll(directory.path());
      }
    }
  }
}
