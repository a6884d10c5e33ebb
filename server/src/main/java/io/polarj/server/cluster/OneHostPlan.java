package io.polarj.server.cluster;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.RaftKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.VolumeNeeds;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.standby.StandbySetup;
import io.polarj.storage.protocol.DiskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Runs a whole cluster. No other host can supply a missing part, so its start fails early. */
@NullMarked
record OneHostPlan(Path data, ClusterIdentity cluster, Settings settings, Ports ports)
    implements HostPlan {
  private static final Duration START_LIMIT = Duration.ofSeconds(90);

  @Override
  public HostPlan withSettings(Settings other) {
    return new OneHostPlan(data, cluster, other, ports);
  }

  @Override
  public int hostsOnMachine() {
    return 1;
  }

  @Override
  public boolean owns(String node) {
    return true;
  }

  /** The first becomes the primary. */
  @Override
  public List<RoleSpec.Node> nodes() {
    return IntStream.rangeClosed(0, ports.readers())
        .mapToObj(number -> node(NodeSpec.name(number), ports.replica(number)))
        .toList();
  }

  @Override
  public int replicaPools() {
    return ports.readers();
  }

  @Override
  public OptionalInt proxyPort() {
    return ports.proxy(settings, /* movable= */ true);
  }

  @Override
  public Optional<Duration> startLimit() {
    return Optional.of(START_LIMIT);
  }

  @Override
  public Optional<Duration> stopLimit() {
    return Optional.empty();
  }

  @Override
  public boolean awaits(DiskState disk) {
    return false;
  }

  /** No node runs yet, so none is using the volume. */
  @Override
  public void checkReload(RestoredDatabase restored, Optional<StandbySetup> standby) {}

  /** This process holds the data directory's lock, so the stored nodes are from an earlier run. */
  @Override
  public List<String> prepareNodes(ClientRouter router, TopologyConnection topology) {
    topology.execute(TopologyAction.RESET, "", topology.view().topology().appointment().term());
    return List.of();
  }

  /** The next start begins with {@code --readers} replicas again. */
  @Override
  public void rememberRemoval(boolean removed) {}

  @Override
  public int choosePort() {
    // The clients of a stopped branch must not reach a replica of this database.
    List<InstanceRecord> records = InstanceDirectory.records(data);
    return ports.firstFree(port -> records.stream().anyMatch(it -> it.spec().hasPort(port)));
  }

  @Override
  public void releasePort(ClientRouter router, int port) {
    if (port != ports.primary()) {
      router.stopListening(port);
    }
  }

  @Override
  public void checkMachine(boolean created) {
    checkElection();
    checkPortsOfInstances();
    String choose = "choose others with --port";
    if (created) {
      checkPorts(
          choose,
          "it was assigned to this cluster at creation (%s): stop the process that uses it"
              .formatted(data.resolve(ClusterIdentity.FILE)));
    } else {
      checkPorts(choose, choose);
      RestoredDatabase restored = new RestoredDatabase(data);
      long restoredBytes = restored.pending() ? restored.requireFits(settings.volumeBytes()) : 0;
      checkSpace(settings.newClusterBytes() + 3 * restoredBytes);
      new VolumeNeeds(settings).check();
    }
  }

  /** The default instance starts first, so it would get their clients. A branch yields its port. */
  private void checkPortsOfInstances() {
    for (InstanceRecord record : InstanceDirectory.readableRecords(data)) {
      if (Instance.of(record).isConfined()) {
        IntStream.concat(ports.all(), proxyPort().stream())
            .filter(record.spec()::hasPort)
            .findFirst()
            .ifPresent(port -> {
              throw new ConfigurationException(
                  "port %d belongs to instance %s; change --port, --readers or proxy.port"
                      .formatted(port, record.name()));
            });
      }
    }
  }

  /** Chunks may serve only after an election timeout. */
  private void checkElection() {
    if (settings.get(RaftKeys.RAFT_ELECTION).compareTo(START_LIMIT) >= 0) {
      throw new ConfigurationException(
          "raft.election must be below the %d s within which a cluster must start"
              .formatted(START_LIMIT.toSeconds()));
    }
  }

  private void checkSpace(long needed) {
    try {
      long free = Files.getFileStore(data).getUsableSpace();
      if (free < needed) {
        throw new StartException(
            "%s has %d MiB of disk free and a new cluster needs %d: free some, choose another directory with --data, or lower %s"
                .formatted(
                    data,
                    free >> 20,
                    needed >> 20,
                    cluster.usesLog()
                        ? "lognode.size or disk.wal.size"
                        : "redo.file.size or disk.wal.size"));
      }
    } catch (IOException e) {
      throw new StartException("cannot determine the free disk space for " + data + ": " + e, e);
    }
  }
}
