package io.polarj.server.config;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells a new disk from a missing one, so that a failed mount is never formatted.
 *
 * <ul>
 *   <li>{@code DIR/known-disks/N} records that ChunkServer N has had a disk.
 *   <li>A copy of the cluster's identity next to the disk file shows that the directory is the
 *       right one, and not an empty mount point. Only then does a missing file mean "replace",
 *       which the ChunkServer does once the other copies form a majority.
 *   <li>The file {@value #FORMAT_REQUEST} there is an operator's request to format in any case.
 * </ul>
 *
 * <p>Each ChunkServer writes only its own files, so roles may use this class concurrently.
 */
public final class KnownDisks {
  public static final String FORMAT_REQUEST = "format-disk";

  public static final String DIRECTORY = "known-disks";

  private final Path data;
  private final ClusterIdentity cluster;

  public KnownDisks(Path data, ClusterIdentity cluster) {
    this.data = data;
    this.cluster = cluster;
  }

  /** The disk file of a node, in the directory that holds the node's subdirectory. */
  public static Path diskFile(Path directory, int node) {
    return directory.resolve("chunkserver-" + node).resolve("disk.img");
  }

  /** Refuses to create a one-host cluster in a directory whose cluster has lost its identity. */
  public static void requireNoCluster(Path data) {
    try (Stream<Path> entries = Files.list(data)) {
      Optional<Path> trace = entries.sorted().filter(KnownDisks::belongsToCluster).findFirst();
      if (trace.isPresent()) {
        throw new StartException(
            ("%s is missing, but %s belongs to an existing cluster. Restore the file; each"
                    + " chunkserver directory has a copy. For a new cluster, use another --data")
                .formatted(data.resolve(ClusterIdentity.FILE), trace.get()));
      }
    } catch (IOException e) {
      throw new StartException("cannot read " + data + ": " + e, e);
    }
  }

  private static boolean belongsToCluster(Path entry) {
    String name = entry.getFileName().toString();
    if (name.startsWith("chunkserver-")) {
      return Files.exists(entry.resolve("disk.img"))
          || Files.exists(entry.resolve(ClusterIdentity.FILE));
    }
    return name.equals("polarctrl")
        || (name.equals(DIRECTORY) && Files.exists(entry.resolve(ClusterIdentity.FILE)));
  }

  /** Refuses an identity other than the one that the directory had, even if that file is lost. */
  public void requireSameCluster() {
    cluster.requireMatches(data.resolve(DIRECTORY));
    if (Files.notExists(data.resolve(ClusterIdentity.FILE))
        && Files.notExists(data.resolve(TopologyFile.FILE))) {
      requireNoCluster(data);
    }
  }

  /**
   * Starts the record if the directory has none.
   *
   * @param existing the nodes that had disks under a release without this record
   */
  public void startRecord(Collection<Integer> existing) {
    Path record = data.resolve(DIRECTORY);
    try {
      if (Files.notExists(record.resolve(ClusterIdentity.FILE))) {
        // One empty directory may be a replacement in progress. Several are failed mounts.
        boolean trusted = existing.stream().filter(node -> !Files.exists(file(node))).count() <= 1;
        for (int node : existing) {
          markKnown(node);
          if (trusted && Files.isDirectory(directory(node))) {
            cluster.write(directory(node));
          }
        }
        cluster.write(PrivateFiles.createDirectories(record));
      }
    } catch (IOException e) {
      throw new StartException("cannot write to " + record + ": " + e, e);
    }
  }

  /** Records that the node has had a disk, wherever that is now. */
  public void markKnown(int node) throws IOException {
    if (!known(node)) {
      PrivateFiles.createDirectories(data.resolve(DIRECTORY));
      PrivateFiles.write(marker(node), "");
    }
  }

  /** Records that the node's disk is in place and belongs to this cluster. */
  public void markPresent(int node) throws IOException {
    if (Files.notExists(directory(node).resolve(ClusterIdentity.FILE))) {
      cluster.write(directory(node));
    }
    markKnown(node);
    Files.deleteIfExists(directory(node).resolve(FORMAT_REQUEST));
  }

  /**
   * Declares that the directories of all absent disks are mounted. Unlike a format request, this
   * still makes a ChunkServer wait for a majority of the other copies.
   */
  public void allowReplacement() throws IOException {
    for (int node : cluster.localChunkServers()) {
      if (!Files.exists(file(node))) {
        cluster.write(PrivateFiles.createDirectories(directory(node)));
      }
    }
  }

  /** The local nodes that would format a disk as new members. */
  public List<Integer> newNodes() {
    return cluster.localChunkServers().stream()
        .filter(node -> !known(node) && !Files.exists(file(node)))
        .toList();
  }

  /** Why the node must not format a disk, whatever the other copies are; empty if it may. */
  public Optional<String> refusal(int node) {
    return missing(node) && !Files.exists(directory(node).resolve(ClusterIdentity.FILE))
        ? Optional.of(
            "disk %s is missing: mount or restore its directory. %s"
                .formatted(file(node), cluster.hosts().lostDiskAdvice().orElse(remedy(node))))
        : Optional.empty();
  }

  /** How an operator overrides a refusal. */
  public String remedy(int node) {
    return "To replace it with an empty disk, create %sthe empty file %s as the user that runs PolarJ, and restart `polarj up`"
        .formatted(
            Files.isDirectory(directory(node)) ? "" : "that directory and ",
            directory(node).resolve(FORMAT_REQUEST));
  }

  /** Refuses at once the start of a one-host cluster that lacks more than one disk. */
  public void requireMajority() {
    List<String> problems =
        cluster.localChunkServers().stream()
            .filter(this::missing)
            .map(node ->
                "disk %s is missing, and so is another: mount or restore one, or chunks lose their majority. %s"
                    .formatted(file(node), remedy(node)))
            .toList();
    cluster.hosts().requireMajority(problems);
  }

  /** Whether the node has had a disk that is not there, and no operator has asked for a new one. */
  public boolean missing(int node) {
    return known(node) && !Files.exists(file(node)) && !formatRequested(node);
  }

  public boolean formatRequested(int node) {
    return Files.exists(directory(node).resolve(FORMAT_REQUEST));
  }

  /**
   * Whether the directory has a record that lists no disk, as in a bundle before its first start.
   */
  public static boolean emptyRecord(Path data) throws IOException {
    if (Files.notExists(data.resolve(DIRECTORY))) {
      return false;
    }
    try (Stream<Path> entries = Files.list(data.resolve(DIRECTORY))) {
      return entries.allMatch(entry -> entry.endsWith(ClusterIdentity.FILE));
    }
  }

  private boolean known(int node) {
    return Files.exists(marker(node));
  }

  private Path marker(int node) {
    return data.resolve(DIRECTORY).resolve(String.valueOf(node));
  }

  private Path file(int node) {
    return diskFile(cluster.diskDirectory(data, node), node);
  }

  private Path directory(int node) {
    return file(node).getParent();
  }
}
