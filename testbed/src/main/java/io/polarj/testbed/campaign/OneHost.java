package io.polarj.testbed.campaign;

import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.server.cluster.OfflineEngine;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.testbed.site.LocalHost;
import io.polarj.testbed.support.Programs;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A cluster on loopback, with a process for each role. */
@NullMarked
public final class OneHost implements Testbed, AutoCloseable {
  public static final Set<Fault> FAULTS =
      Set.of(
          Fault.KILL,
          Fault.FREEZE,
          Fault.SWITCHOVER,
          Fault.SLOW_SERVER,
          Fault.PAUSED_SERVER,
          Fault.KILLED_SERVER,
          Fault.FULL_DISK,
          Fault.FULL_DISKS,
          Fault.FULL_VOLUME,
          Fault.LOST_ARCHIVE,
          Fault.STALLED_ARCHIVE);

  /** Small redo files make every few rounds cross a file boundary and a checkpoint. */
  public static final Map<String, String> SETTINGS =
      Map.of(
          "volume.size",
          "1G",
          "chunk.size",
          "256M",
          "disk.size",
          "2G",
          "disk.wal.size",
          "64M",
          "redo.file.size",
          "4M",
          "redo.age.max",
          "32M");

  private static final Duration SLOW_STOP = Duration.ofMillis(450);
  private static final Duration SLOW_RUN = Duration.ofMillis(50);

  private final Path root;
  private final LocalHost host;
  private final MemoryDisks disks;
  private @Nullable TopologyConnection topology;

  /** The settings replace those of {@link #SETTINGS}. */
  public OneHost(Path root, int port, int replicas, Map<String, String> settings)
      throws IOException {
    this.root = root;
    Map<String, String> all = new TreeMap<>(SETTINGS);
    all.putAll(settings);
    host =
        new LocalHost(
            root,
            all,
            List.of("-XX:+UseSerialGC"),
            "--processes",
            "--port=" + port,
            "--readers=" + replicas);
    disks = new MemoryDisks(host.data());
  }

  /** Precedes the start if the campaign fills disks. */
  public void mountDisks() throws IOException {
    disks.mount();
  }

  @Override
  public void start() throws IOException {
    host.start();
    host.awaitReady();
    ClusterIdentity cluster = ClusterIdentity.read(data());
    topology = new TopologyConnection(cluster, Networks.separate(cluster, Settings.read(data())));
    awaitNodes();
  }

  public Path data() {
    return host.data();
  }

  public TopologyConnection topology() {
    return Objects.requireNonNull(topology, "the cluster does not run");
  }

  @Override
  public void dumpThreads(Throwable failure) {
    Testbed.dumpThreadsOf(host.processes());
  }

  @Override
  public Injector chooseVictims(Round round) {
    return new Victims(round);
  }

  private void awaitNodes() {
    Waits.forView(
        topology(),
        view ->
            view.servingPrimary().isPresent()
                && Collections.frequency(view.states().values(), MemberState.REPLICA)
                    == view.topology().members().size() - 1,
        "not all nodes rejoined");
  }

  /** Stops the cluster cleanly, and checks its stored data. */
  public void stopAndCheck() throws IOException {
    topology().close();
    topology = null;
    host.stop();
    List<String> findings =
        OfflineEngine.check(data(), ClusterIdentity.read(data()), Settings.read(data()));
    if (!findings.isEmpty()) {
      throw new StartException("anomalies found:\n" + String.join("\n", findings));
    }
  }

  @Override
  public void close() {
    try (disks;
        host) {
      if (topology != null) {
        topology.close();
      }
    }
  }

  private final class Victims implements Injector {
    private final Round round;
    private final int server;

    Victims(Round round) {
      this.round = round;
      server = 1 + round.server() % MemoryDisks.SERVERS;
    }

    @Override
    public ActiveFault inject(Fault fault) throws IOException {
      return switch (fault) {
        case KILL -> ActiveFault.crash(process(primary()));
        case FREEZE -> freezeUntilReplaced(primary());
        case SWITCHOVER -> {
          topology().switchOver("", Waits.LIMIT);
          yield ActiveFault.ENDS_BY_ITSELF;
        }
        case SLOW_SERVER -> slow(chunkServer().pid());
        case PAUSED_SERVER -> ActiveFault.freeze(List.of(chunkServer()));
        case KILLED_SERVER -> ActiveFault.crash(chunkServer());
        case FULL_DISK -> disks.fillDisk(server);
        case FULL_DISKS -> disks.fillAllDisks();
        case FULL_VOLUME -> ActiveFault.ENDS_BY_ITSELF; // A workload fills it.
        case LOST_ARCHIVE -> Archive.in(root).lose();
        case STALLED_ARCHIVE -> Archive.in(root).stall();
        default -> throw new IllegalArgumentException(fault + " is not a fault of one host");
      };
    }

    private ProcessHandle chunkServer() {
      return host.role("chunkserver --node " + server);
    }

    @Override
    public void awaitRecovery() {
      awaitNodes();
    }

    @Override
    public String toString() {
      return "node "
          + primary().name()
          + (round.hits(Fault.Target.MINORITY) ? ", ChunkServer " + server : "");
    }
  }

  private Member primary() {
    return topology().view().topology().primary().orElseThrow();
  }

  private static ProcessHandle process(Member node) {
    return ProcessHandle.of(node.pid())
        .orElseThrow(() -> new StartException("node " + node.name() + " has exited"));
  }

  private ActiveFault freezeUntilReplaced(Member primary) {
    ActiveFault frozen = ActiveFault.freeze(List.of(process(primary)));
    return () -> {
      try {
        Waits.until(
            () -> "the frozen primary was not replaced",
            () -> !topology().view().topology().appointment().names(primary));
      } finally {
        frozen.end();
      }
    };
  }

  private static ActiveFault slow(long pid) {

    AtomicBoolean ended = new AtomicBoolean();
    CompletableFuture<Void> throttle =
        CompletableFuture.runAsync(
            () -> {
              while (!ended.get()) {
                Programs.signal("STOP", pid);
                Waits.pause(SLOW_STOP);
                Programs.signal("CONT", pid);
                Waits.pause(SLOW_RUN);
              }
            },
            Thread::startVirtualThread);
    return () -> {
      ended.set(true);
      throttle.join();
    };
  }
}
