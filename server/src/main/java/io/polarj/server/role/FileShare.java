package io.polarj.server.role;

import io.polarj.platform.disk.ByteSize;
import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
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
  private final IntSupplier sharers;
  private final Map<Object, FileAccount> accounts = new ConcurrentHashMap<>();
  private Map<Object, FileAccount.Terms> terms = Map.of();
  private long readNanos = System.nanoTime() - REFRESH_NANOS;

  private FileShare(Path data, ClusterIdentity cluster, IntSupplier sharers) {
    this.data = data;
    this.cluster = cluster;
    this.sharers = sharers;
  }

  public static LocalSpace.Registration imposeOnNode(Path data, ClusterIdentity cluster) {
    return LocalSpace.impose(new FileShare(data, cluster, () -> nodesPerHost(data)));
  }

  /** For a process without a node. With a share, a command would get a new one on each run. */
  public static LocalSpace.Registration imposeCommonSpace(Path data, ClusterIdentity cluster) {
    return LocalSpace.impose(new FileShare(data, cluster, () -> 0));
  }

  /**
   * A host's page servers divide a share of their own. The limit of their process does not suit
   * them: without a node, it is absent or lets a neighbour's temporary files stop the database.
   */
  static FileShare ofPageServer(Path data, ClusterIdentity cluster) {
    long servers =
        LogMemberSpec.local(cluster).stream()
            .filter(member -> member.kind() == LogMemberSpec.Kind.PAGESERVER)
            .count();
    return new FileShare(data, cluster, () -> (int) servers);
  }

  /** See {@link FileAccount#spareBytes}. Without a limit, it is {@link Long#MAX_VALUE}. */
  long spareBytes(Path directory) {
    Object fileSystem = DiskSizing.fileSystem(directory);
    FileAccount.Terms division = terms().get(fileSystem);
    return division == null
        ? Long.MAX_VALUE
        : account(fileSystem).spareBytes(division, directory.toFile().getUsableSpace());
  }

  private FileAccount account(Object fileSystem) {
    return accounts.computeIfAbsent(fileSystem, _ -> new FileAccount());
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
    if (!account(fileSystem).admit(division, free, bytes, use)) {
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
    int processes = sharers.getAsInt();
    Map<Object, FileAccount.Terms> found = new HashMap<>();
    headroom.forEach((fileSystem, bytes) ->
        found.put(fileSystem, new FileAccount.Terms(bytes, instances, processes)));
    return found;
  }

  private static int nodesPerHost(Path data) {
    return InstanceDirectory.at(data)
        .flatMap(InstanceDirectory::read)
        .map(record ->
            Math.ceilDiv(1 + record.spec().replicas(), Math.max(1, record.spec().hosts().size())))
        .orElse(1);
  }
}
