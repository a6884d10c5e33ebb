package io.polarj.server.instance;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Setting;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the directory that one instance's SQL can read and write, {@code secure.file.priv}, apart
 * from the pool's data and from every path in the settings of another instance.
 */
@NullMarked
final class FileAccess {
  private FileAccess() {}

  static void requireSeparate(Path pool, InstanceRecord record, Settings own) {
    if (!Instance.of(record).isConfined()) {
      return;
    }
    requireApart(record.name(), own, pool, "the cluster's data directory");
    for (Path data : InstanceDirectory.databases(pool)) {
      String other = ClusterIdentity.require(data).volume();
      if (!other.equals(record.name())) {
        Settings settings = Settings.read(data);
        for (Setting<?> key : Keys.all()) {
          path(settings, key)
              .ifPresent(
                  path -> requireApart(record.name(), own, path, key.name() + " of " + other));
          if (record.spec().settings().containsKey(key.name())) {
            path(own, key)
                .ifPresent(path ->
                    requireApart(other, settings, path, key.name() + " of " + record.name()));
          }
        }
      }
    }
  }

  private static Optional<Path> path(Settings settings, Setting<?> key) {
    return Optional.of(settings.text(key)).filter(text -> text.startsWith("/")).map(Path::of);
  }

  private static void requireApart(String instance, Settings settings, Path foreign, String use) {
    if (path(settings, ClientKeys.SECURE_FILE_PRIV)
        .map(FileAccess::real)
        .filter(open -> open.startsWith(real(foreign)) || real(foreign).startsWith(open))
        .isPresent()) {
      throw new StartException(
          "secure.file.priv of %s overlaps %s; choose separate directories"
              .formatted(instance, use));
    }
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
