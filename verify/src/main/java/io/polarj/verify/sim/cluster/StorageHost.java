package io.polarj.verify.sim.cluster;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.store.DiskFormatter;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.Tcp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A machine with its disk and its ChunkServer. */
@NullMarked
final class StorageHost {
  private final Tcp tcp;
  private final Machine machine;
  private final ClusterIdentity cluster;
  private final Settings settings;
  private final RandomStream random;
  private final HostDisk disk;
  private @Nullable SimProcess chunkServer;
  private boolean formatted;

  StorageHost(
      Tcp tcp, Machine machine, ClusterIdentity cluster, Settings settings, RandomStream random) {
    this.tcp = tcp;
    this.machine = machine;
    this.cluster = cluster;
    this.settings = settings;
    this.random = random;
    disk = new HostDisk(random.split("disk"));
  }

  Machine machine() {
    return machine;
  }

  ClusterIdentity cluster() {
    return cluster;
  }

  HostDisk disk() {
    return disk;
  }

  /** The most recent process. */
  SimProcess chunkServer() {
    return Objects.requireNonNull(chunkServer);
  }

  void cutPower() {
    machine.cutPower();
    disk.losePower();
  }

  /** Ends the faults of the machine and its disk, and starts the ChunkServer unless it runs. */
  void repair() {
    if (!machine.hasPower()) {
      machine.restorePower();
    }
    disk.full(false);
    disk.latency(HostDisk.LATENCY);
    if (chunkServer == null || !chunkServer.alive()) {
      SimProcess process = machine.start("chunkserver");
      chunkServer = process;
      process.loop().execute(() -> runChunkServer(process));
    }
  }

  private void runChunkServer(SimProcess process) {
    int number = cluster.localChunkServers().getFirst();
    BlockDevice device = disk.open(process);
    ChunkServer server =
        new ChunkServer(
            ChunkServerConfig.of(
                    cluster.clusterId(),
                    number,
                    cluster.chunkServer(number),
                    machine.name(),
                    List.of(cluster.polarCtrl()))
                .with(config -> {
                  config.raft = settings.raft();
                  config.disk = settings.diskOptions();
                  config.scrub = settings.scrub();
                  config.copyBytesPerSecond = settings.copyRate();
                }),
            process.loop(),
            new MessageNetwork(tcp, process, process.loop()),
            device,
            null,
            new RandomStream(random.nextLong()));
    Runnable serve = () -> server.start((_, error) -> requireNo(error));
    if (formatted) {
      serve.run();
      return;
    }
    formatted = true;
    DiskGeometry geometry = DiskGeometry.of(HostDisk.BYTES, settings.walBytes(), 1 << 20);
    new DiskFormatter(device, null)
        .format(
            random.nextLong(),
            cluster.clusterId(),
            number,
            geometry,
            false,
            (_, error) -> {
              requireNo(error);
              serve.run();
            });
  }

  private static void requireNo(@Nullable IOException error) {
    if (error != null) {
      throw new UncheckedIOException("the disk does not open", error);
    }
  }
}
