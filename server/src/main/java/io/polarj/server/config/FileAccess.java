package io.polarj.server.config;

import io.polarj.polarctrl.instance.InstanceRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the directory that one instance's SQL can read and write, {@code secure.file.priv}, apart
 * from this host's data and disks, and from every other path in the settings of any instance.
 *
 * @param settings the pool's
 */
@NullMarked
public record FileAccess(Path pool, ClusterIdentity cluster, Settings settings) {
  private static final String KEY = ClientKeys.SECURE_FILE_PRIV.name();

  private record Use(Instance owner, String key, Path path) {
    boolean exposes(Use other) {
      return key.equals(KEY)
          && this != other
          && (owner.isConfined() || other.owner.isConfined())
          && (path.startsWith(other.path) || other.path.startsWith(path));
    }

    @Override
    public String toString() {
      return key + " of " + owner.name();
    }
  }

  /** Refuses a change after which the instance would reach another's files, or expose its own. */
  public void requireSeparate(InstanceRecord record) {
    requireConfined(record);
    List<Use> own = uses(record).toList();
    if (!own.isEmpty()) {
      requireApart(usesOfOthers(record).toList(), own);
    }
  }

  /** Each host checks this before it starts a node: its paths can differ, and can have changed. */
  public void requireConfined(InstanceRecord record) {
    String directory = InstanceSettings.ownTexts(record).getOrDefault(KEY, "off");
    if (directory.equals("off")) {
      return;
    }
    if (!directory.startsWith("/")) {
      throw new StartException(KEY + " of " + record.name() + " must be an absolute path, or off");
    }
    List<Use> own = uses(record).toList();
    requireApart(own, Stream.concat(own.stream(), usesOfOthers(record)).toList());
  }

  private static void requireApart(List<Use> open, List<Use> hidden) {
    for (Use directory : open) {
      for (Use other : hidden) {
        if (directory.exposes(other)) {
          throw new StartException(
              directory + " overlaps " + other + "; choose separate directories");
        }
      }
    }
  }

  private Stream<Use> usesOfOthers(InstanceRecord record) {
    Map<String, String> texts = new TreeMap<>();
    Keys.all().forEach(key -> texts.put(key.name(), settings.text(key)));
    texts.put("the data directory", pool.toAbsolutePath().toString());
    for (int node : cluster.localChunkServers()) {
      texts.put("the disk " + node, cluster.diskDirectory(pool.toAbsolutePath(), node).toString());
    }
    return Stream.concat(
        uses(Instance.DEFAULT, texts),
        InstanceDirectory.readableRecords(pool).stream()
            .filter(other -> !other.name().equals(record.name()))
            .flatMap(FileAccess::uses));
  }

  private static Stream<Use> uses(InstanceRecord record) {
    return uses(Instance.of(record), InstanceSettings.ownTexts(record));
  }

  private static Stream<Use> uses(Instance owner, Map<String, String> texts) {
    return texts.entrySet().stream()
        .filter(each -> each.getValue().startsWith("/"))
        .map(each -> new Use(owner, each.getKey(), real(Path.of(each.getValue()))));
  }

  /** Resolves the symbolic links in the part that exists. */
  private static Path real(Path path) {
    try {
      return path.toFile().getCanonicalFile().toPath();
    } catch (IOException e) {
      throw new StartException("cannot resolve " + path + ": " + e.getMessage(), e);
    }
  }
}
