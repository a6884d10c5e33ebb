package io.polarj.backup.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Objects of a few MiB under slash-separated keys. Thread-safe. */
public interface ObjectStore extends AutoCloseable {
  /** The object that distinguishes a target from an empty mount point or a mistyped prefix. */
  String MARKER = "polarj-repository";

  /**
   * Opens a directory or an {@code s3://BUCKET/PREFIX} URL without accessing it.
   *
   * @param retryLimit bounds the retries of one request to a server
   * @throws IllegalArgumentException if the target or its settings are malformed or incomplete
   */
  static ObjectStore open(String target, S3Settings settings, Duration retryLimit) {
    if (target.startsWith(S3Store.SCHEME)) {
      return new S3Store(target, S3Access.of(settings, System.getenv()), retryLimit);
    }
    if (target.isBlank() || target.matches("\\w+:/.*")) {
      throw new IllegalArgumentException(
          "the backup target '" + target + "' is neither a directory nor s3://BUCKET/PREFIX");
    }
    return new DeadlineStore(
        new DirectoryStore(Path.of(locationOf(target))), DirectoryStore.DEADLINE);
  }

  /** The {@link #location} of a target. Unlike {@link #open}, this needs no credentials. */
  static String locationOf(String target) {
    return target.startsWith(S3Store.SCHEME)
        ? target.replaceFirst("/$", "")
        : Path.of(target).toAbsolutePath().normalize().toString();
  }

  /**
   * Creates or replaces an object atomically and durably. Only the {@link #MARKER} may be written
   * to a target that does not have it.
   */
  void put(String key, byte[] content) throws IOException;

  Optional<byte[]> get(String key) throws IOException;

  /** Visits the keys under a prefix that ends with a slash, in any order. */
  void forEachKey(String prefix, Consumer<String> visitor) throws IOException;

  /** The sorted keys under a prefix that ends with a slash. */
  default List<String> list(String prefix) throws IOException {
    List<String> keys = new ArrayList<>();
    forEachKey(prefix, keys::add);
    keys.sort(null);
    return keys;
  }

  /** Does nothing if the object does not exist. */
  void delete(String key) throws IOException;

  /** Removes the remains of interrupted writes. A concurrent {@link #put} may fail. */
  default void removePartialWrites() throws IOException {}

  default boolean encrypts() {
    return false;
  }

  /** The names of the objects that hold the data keys of an encrypted store. */
  default List<String> keyObjects() throws IOException {
    return List.of();
  }

  /**
   * The form of a hexadecimal SHA-256 that may appear in a key. An encrypted store returns a keyed
   * hash of the same length, because the plain one would confirm a guess of the content.
   */
  default String concealHash(String hash) throws IOException {
    return hash;
  }

  /** The path or URL of the target, for messages. */
  String location();

  /** The error of a request that is being retried. */
  default Optional<String> retriedError() {
    return Optional.empty();
  }

  /** Releases connections, and ends the retries of requests in flight. */
  @Override
  default void close() {}
}
