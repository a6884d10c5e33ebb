package io.polarj.server.backup.store;

import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Objects of a few MiB under slash-separated keys. Thread-safe. */
public interface ObjectStore {
  /** Opens a directory or an {@code s3://BUCKET/PREFIX} URL without accessing it. */
  static ObjectStore open(String target, Settings settings) {
    if (target.startsWith(S3Store.SCHEME)) {
      return new S3Store(target, S3Access.of(settings, System.getenv()));
    }
    if (target.isBlank() || target.matches("\\w+:/.*")) {
      throw new StartException(
          "the backup target '" + target + "' is neither a directory nor s3://BUCKET/PREFIX");
    }
    return new DirectoryStore(Path.of(target).toAbsolutePath().normalize());
  }

  /** Creates or replaces an object atomically and durably. */
  void put(String key, byte[] content) throws IOException;

  Optional<byte[]> get(String key) throws IOException;

  /** The sorted keys under a prefix that ends with a slash. */
  List<String> list(String prefix) throws IOException;

  /** Does nothing if the object does not exist. */
  void delete(String key) throws IOException;

  /** Removes the remains of interrupted writes. A concurrent {@link #put} may fail. */
  default void removePartialWrites() throws IOException {}

  /** The path or URL of the target, for messages. */
  String location();
}
