package io.polarj.backup.cold;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.api.LogPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clusters that use a cold store, and the targets of their backups, as recorded in that store.
 * Thread-safe.
 *
 * <pre>
 * clusters/ID      a line with the description, then a line for each released list
 * targets/ID/HASH  the location of a backup target
 * </pre>
 */
public record ColdUsers(ObjectStore objects) {
  private static final String CLUSTERS = "clusters/";
  private static final String TARGETS = "targets/";

  /** {@code description} tells an operator where the cluster runs. */
  public record Cluster(String id, String description) {
    public static Cluster of(long clusterId, String description) {
      return new Cluster(HexFormat.of().toHexDigits(clusterId), description.replace('\n', ' '));
    }

    @Override
    public String toString() {
      return "cluster " + id + " (" + description + ")";
    }
  }

  /** A cluster, and the positions of the {@link ColdPrune} lists that it has released. */
  record Registration(Cluster cluster, Set<LogPosition> released) {}

  /** Withdraws what the cluster has released, because its history may have changed. */
  public void register(Cluster cluster) throws IOException {
    release(cluster, List.of());
  }

  void registerIfAbsent(Cluster cluster) throws IOException {
    if (objects.get(CLUSTERS + cluster.id()).isEmpty()) {
      register(cluster);
    }
  }

  void release(Cluster cluster, Collection<LogPosition> lists) throws IOException {
    String text =
        Stream.concat(Stream.of(cluster.description()), lists.stream().map(LogPosition::toString))
            .collect(Collectors.joining("\n"));
    objects.put(CLUSTERS + cluster.id(), text.getBytes(UTF_8));
  }

  /** A cluster that has only recorded a target counts as one that has released nothing. */
  List<Registration> registrations() throws IOException {
    List<Registration> found = new ArrayList<>();
    Set<String> keys = new TreeSet<>(objects.list(CLUSTERS));
    objects.list(TARGETS).stream()
        .filter(key -> key.matches(TARGETS + "[0-9a-f]{16}/.*"))
        .forEach(key -> keys.add(CLUSTERS + key.split("/", -1)[1]));
    for (String key : keys) {
      List<String> lines = List.of(text(key).orElse("").split("\n", -1));
      found.add(
          new Registration(
              new Cluster(key.substring(CLUSTERS.length()), lines.getFirst()),
              lines.stream()
                  .skip(1)
                  .flatMap(line -> LogPosition.parse(line).stream())
                  .collect(Collectors.toSet())));
    }
    return found;
  }

  /** A new target may hold old backups, so the cluster first withdraws what it has released. */
  public void addTargets(Cluster cluster, List<String> locations) throws IOException {
    Set<String> recorded = Set.copyOf(objects.list(TARGETS + cluster.id() + "/"));
    for (String location : locations) {
      if (!recorded.contains(targetKey(cluster.id(), location))) {
        register(cluster);
        objects.put(targetKey(cluster.id(), location), location.getBytes(UTF_8));
      }
    }
  }

  /** Whether any cluster has recorded the target. */
  public boolean hasTarget(String location) throws IOException {
    return objects.list(TARGETS).stream().anyMatch(key -> key.endsWith(hash(location)));
  }

  /** The locations of a cluster's backup targets. */
  public List<String> targets(String clusterId) throws IOException {
    List<String> locations = new ArrayList<>();
    for (String key : objects.list(TARGETS + clusterId + "/")) {
      locations.add(
          text(key)
              .orElseThrow(() ->
                  new DamagedObjectException(
                      objects.location(),
                      key,
                      "has disappeared; check the mount, and run the command again")));
    }
    return locations;
  }

  void forgetTarget(String clusterId, String location) throws IOException {
    objects.delete(targetKey(clusterId, location));
  }

  /** Its backups can still be restored, so the heir takes over its targets. False if unknown. */
  public boolean forgetCluster(String clusterId, Cluster heir) throws IOException {
    List<String> targets = targets(clusterId);
    boolean known = !targets.isEmpty() || objects.get(CLUSTERS + clusterId).isPresent();
    addTargets(heir, targets);
    remove(clusterId);
    return known;
  }

  /** Removes a cluster with its targets. */
  public void remove(String clusterId) throws IOException {
    for (String key : objects.list(TARGETS + clusterId + "/")) {
      objects.delete(key);
    }
    objects.delete(CLUSTERS + clusterId);
  }

  private static String targetKey(String clusterId, String location) {
    return TARGETS + clusterId + "/" + hash(location);
  }

  private static String hash(String location) {
    return UUID.nameUUIDFromBytes(location.getBytes(UTF_8)).toString();
  }

  private Optional<String> text(String key) throws IOException {
    return objects.get(key).map(content -> new String(content, UTF_8));
  }
}
