package io.polarj.server.role;

import com.sun.management.OperatingSystemMXBean;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.VolumeKeys;
import io.polarj.storage.store.DiskOptions;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the size and the limits of a ChunkServer's disk from its host. */
final class DiskSizing {
  private static final Logger LOG = LoggerFactory.getLogger(DiskSizing.class);

  private DiskSizing() {}

  /** The size of a disk file that is about to be created in the directory. */
  static long newDiskBytes(Path directory, Settings settings) throws IOException {
    return settings.get(VolumeKeys.DISK_SIZE) == 0
        ? Math.max(settings.diskBytes(), BlockDevices.fileSystemBytes(directory))
        : settings.diskBytes();
  }

  /** The block maps of a host may take half of its memory, or of its cgroup's. */
  static DiskOptions options(Path data, ClusterIdentity cluster, int node, Settings settings) {
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    Object own = fileSystem(data, cluster, node);
    long others =
        cluster.localChunkServers().stream()
            .filter(other -> other != node && fileSystem(data, cluster, other).equals(own))
            .count();
    return settings
        .diskOptions()
        .withBlockMemory(memory / 2 / Math.max(1, cluster.chunkServers()))
        .withHostSharers(1 + (int) others);
  }

  /** Identifies the file system on which the node's disk is, or will be created. */
  private static Object fileSystem(Path data, ClusterIdentity cluster, int node) {
    return fileSystem(KnownDisks.diskFile(cluster.diskDirectory(data, node), node));
  }

  static Object fileSystem(Path place) {
    Path path = place.toAbsolutePath();
    while (!Files.exists(path)) {
      path = path.getParent();
    }
    try {
      return Files.getAttribute(path, "unix:dev");
    } catch (IOException e) {
      LOG.warn("{}: cannot determine its file system; assuming a separate one", path, e);
      return path;
    }
  }
}
