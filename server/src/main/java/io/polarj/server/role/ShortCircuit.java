package io.polarj.server.role;

import io.polarj.pfs.shortcircuit.LocalDisk;
import io.polarj.pfs.shortcircuit.ShortCircuitDevice;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.disk.UringDiskReader;
import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Decides whether a database's writer reads the disks of its host directly. */
@NullMarked
public final class ShortCircuit {
  private static final Duration READ_LIMIT = Duration.ofMillis(200);

  /** The hashes of that much data take 3.5% of the pool's size. */
  private static final int POOLS_COVERED = 16;

  private ShortCircuit() {}

  /**
   * Log mode has no pages on the volume, and the daemon's clients sleep in its shared memory, which
   * a wrapping device would prevent.
   */
  public static Optional<ShortCircuitDevice.Options> forWriter(
      Path dataDirectory, ClusterIdentity cluster, Settings settings) {
    if (cluster.usesLog()
        || settings.switchDaemon()
        || settings.deviceMode() == DeviceMode.FILE
        || cluster.localChunkServers().isEmpty()) {
      return Optional.empty();
    }
    Path pool = InstanceDirectory.poolOf(dataDirectory);
    List<LocalDisk> disks = new ArrayList<>();
    for (int node : cluster.localChunkServers()) {
      Path file = ChunkServerRole.diskFile(cluster.diskDirectory(pool, node), node);
      disks.add(new LocalDisk(cluster.chunkServer(node), new UringDiskReader(file, READ_LIMIT)));
    }
    return Optional.of(
        new ShortCircuitDevice.Options(
            disks,
            POOLS_COVERED * settings.get(DatabaseKeys.BUFFER_POOL_SIZE),
            new RandomStream(new SecureRandom().nextLong())));
  }
}
