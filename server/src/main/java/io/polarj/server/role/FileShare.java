package io.polarj.server.role;

import io.polarj.platform.disk.ByteSize;
import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits an instance's local files by a {@link FileAccount} on each file system whose disks have a
 * {@link HeadroomFile}. It follows the creation and the purge of instances within a second.
 * Thread-safe.
 */
@NullMarked
public final class FileShare implements LocalSpace.Limit {
  private static final Logger LOG = LoggerFactory.getLogger(FileShare.class);
  private static final long REFRESH_NANOS = 1_000_000_000L;

  private final Path data;
  private final ClusterIdentity cluster;
  private final boolean isNode;
  private final Map<Object, FileAccount> accounts = new ConcurrentHashMap<>();
  private Map<Object, FileAccount.Terms> terms = Map.of();
  private long readNanos = System.nanoTime() - REFRESH_NANOS;

  private FileShare(Path data, ClusterIdentity cluster, boolean isNode) {
    this.data = data;
    this.cluster = cluster;
    this.isNode = isNode;
  }

  public static LocalSpace.Registration imposeOnNode(Path data, ClusterIdentity cluster) {
    return LocalSpace.impose(new FileShare(data, cluster, true));
  }

  /** For a process without a node. With a share, a command would get a new one on each run. */
  public static LocalSpace.Registration imposeCommonSpace(Path data, ClusterIdentity cluster) {
    return LocalSpace.impose(new FileShare(data, cluster, false));
  }

  @Override
  public void claim(Path directory, long bytes, LocalSpace.Use use) throws NoSpaceException {
    Map<Object, FileAccount.Terms> all = terms();
    if (all.isEmpty()) {
      return;
    }
    Object fileSystem = DiskSizing.fileSystem(directory);
    FileAccount.Terms division = all.get(fileSystem);
    if (division == null) {
      return;
    }
    long free = directory.toFile().getUsableSpace();
    if (!accounts
        .computeIfAbsent(fileSystem, _ -> new FileAccount())
        .admit(division, free, bytes, use)) {
      throw new NoSpaceException(
          "'%s' has used up its share of the file system of %s, which has %s free and keeps the last %s for all instances; write less, free space there, or use a directory on another file system"
              .formatted(
                  cluster.volume(),
                  directory,
                  ByteSize.format(free),
                  ByteSize.format(division.keptBytes())));
    }
  }

  @Override
  public void release(Path directory, long bytes) {
    if (bytes > 0 && !accounts.isEmpty()) {
      FileAccount account = accounts.get(DiskSizing.fileSystem(directory));
      if (account != null) {
        account.release(bytes);
      }
    }
  }

  private synchronized Map<Object, FileAccount.Terms> terms() {
    long now = System.nanoTime();
    if (now - readNanos >= REFRESH_NANOS) {
      readNanos = now;
      try {
        terms = readTerms();
      } catch (StartException e) {
        LOG.warn("local files keep their previous limits: {}", e.getMessage());
      }
    }
    return terms;
  }

  private Map<Object, FileAccount.Terms> readTerms() {
    Path pool = InstanceDirectory.poolOf(data);
    int instances = 1 + InstanceDirectory.list(pool).size();
    if (instances == 1) {
      return Map.of();
    }
    Map<Object, Long> headroom = new HashMap<>();
    for (int node : cluster.localChunkServers()) {
      Path disk = KnownDisks.diskFile(cluster.diskDirectory(pool, node), node);
      long bytes = HeadroomFile.read(disk);
      if (bytes > 0) {
        // On an overlay file system, a file and its directory can report different devices.
        Path place = Files.isSymbolicLink(disk) ? disk : disk.resolveSibling(".");
        headroom.merge(DiskSizing.fileSystem(place), bytes, Long::sum);
      }
    }
    int processes = isNode ? nodesPerHost() : 0;
    Map<Object, FileAccount.Terms> found = new HashMap<>();
    headroom.forEach((fileSystem, bytes) ->
        found.put(fileSystem, new FileAccount.Terms(bytes, instances, processes)));
    return found;
  }

  private int nodesPerHost() {
    return InstanceDirectory.at(data)
        .flatMap(InstanceDirectory::read)
        .map(record ->
            Math.ceilDiv(1 + record.spec().replicas(), Math.max(1, record.spec().hosts().size())))
        .orElse(1);
  }
}
