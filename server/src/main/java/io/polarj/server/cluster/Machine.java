package io.polarj.server.cluster;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.HostMemory;
import io.polarj.server.config.VolumeKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resources that a host may use. Hosts of a topology that are on one machine share it equally.
 *
 * @param heapBytes the heap of this process, in which the roles run unless they have their own
 * @param diskBytes the total size of the host's disks
 * @param linkBytesPerSecond the speed of the network interface between roles, if it reports one
 * @param descriptors the limit on a process's open files
 */
@NullMarked
record Machine(
    long memoryBytes,
    long heapBytes,
    int processors,
    long diskBytes,
    OptionalLong linkBytesPerSecond,
    long descriptors) {
  private static final Logger LOG = LoggerFactory.getLogger(Machine.class);

  static Machine of(HostPlan plan) {
    int sharers = plan.hostsOnMachine();
    return new Machine(
        HostMemory.totalBytes() / sharers,
        Runtime.getRuntime().maxMemory(),
        Math.max(1, Runtime.getRuntime().availableProcessors() / sharers),
        diskBytes(plan),
        linkSpeed(plan.cluster().bindHost()),
        DescriptorLimit.current());
  }

  /** Disks are sparse files, so those on one file system cannot hold more than it does. */
  private static long diskBytes(HostPlan plan) {
    ClusterIdentity cluster = plan.cluster();
    long given = plan.settings().get(VolumeKeys.DISK_SIZE);
    Map<FileStore, Long> bytes = new HashMap<>();
    for (int node : cluster.localChunkServers()) {
      Path directory = cluster.diskDirectory(plan.data(), node);
      try {
        FileStore store = Files.getFileStore(directory);
        long total = store.getTotalSpace();
        bytes.merge(store, given == 0 ? total : given, (a, b) -> Math.min(a + b, total));
      } catch (IOException e) {
        // The host may start without one of its disks, and a later check reports a missing mount.
        LOG.warn("the host's sizes leave out the disk in {}: {}", directory, e.toString());
      }
    }
    return bytes.values().stream().mapToLong(Long::longValue).sum();
  }

  private static OptionalLong linkSpeed(String address) {
    try {
      NetworkInterface link = NetworkInterface.getByInetAddress(InetAddress.getByName(address));
      long megabits =
          link == null
              ? 0
              : Long.parseLong(
                  Files.readString(Path.of("/sys/class/net", link.getName(), "speed")).strip());
      return megabits > 0 ? OptionalLong.of(megabits * 125_000) : OptionalLong.empty();
    } catch (IOException | NumberFormatException _) {
      return OptionalLong.empty(); // Loopback and many virtual interfaces have no speed.
    }
  }
}
