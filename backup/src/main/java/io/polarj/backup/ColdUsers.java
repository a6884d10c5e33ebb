package io.polarj.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.api.LogPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  void release(Cluster cluster, Collection<LogPosition> lists) throws IOException {
    String text =
        Stream.concat(Stream.of(cluster.description()), lists.stream().map(LogPosition::toString))
            .collect(Collectors.joining("\n"));
    objects.put(CLUSTERS + cluster.id(), text.getBytes(UTF_8));
  }

  List<Registration> registrations() throws IOException {
    List<Registration> found = new ArrayList<>();
    for (String key : objects.list(CLUSTERS)) {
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

  public void addTarget(String clusterId, String location) throws IOException {
    objects.put(targetKey(clusterId, location), location.getBytes(UTF_8));
  }

  /** The locations of a cluster's backup targets. */
  public List<String> targets(String clusterId) throws IOException {
    List<String> locations = new ArrayList<>();
    for (String key : objects.list(TARGETS + clusterId + "/")) {
      text(key).ifPresent(locations::add);
    }
    return locations;
  }

  /** Returns false if the cluster has no such target. */
  public boolean forgetTarget(String clusterId, String location) throws IOException {
    return delete(targetKey(clusterId, location));
  }

  /** Its backups can still be restored, so the heir takes over its targets. False if unknown. */
  public boolean forgetCluster(String clusterId, String heirId) throws IOException {
    for (String location : targets(clusterId)) {
      addTarget(heirId, location);
      forgetTarget(clusterId, location);
    }
    return delete(CLUSTERS + clusterId);
  }

  private static String targetKey(String clusterId, String location) {
    return TARGETS + clusterId + "/" + UUID.nameUUIDFromBytes(location.getBytes(UTF_8));
  }

  private boolean delete(String key) throws IOException {
    boolean exists = objects.get(key).isPresent();
    objects.delete(key);
    return exists;
  }

  private Optional<String> text(String key) throws IOException {
    return objects.get(key).map(content -> new String(content, UTF_8));
  }
}
