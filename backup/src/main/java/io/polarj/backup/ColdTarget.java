package io.polarj.backup;

import io.polarj.backup.store.ObjectStore;
import io.polarj.backup.store.S3Settings;
import io.polarj.engine.lsm.ColdStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** The store of the setting {@code cold.target}: a directory or a bucket. Thread-safe. */
public final class ColdTarget implements ColdStore {
  /** A statement that needs an unreachable store fails after this time. */
  private static final Duration RETRY_LIMIT = Duration.ofSeconds(10);

  private static final byte[] MARKER =
      "PolarJ cold extents, format 1\n".getBytes(StandardCharsets.UTF_8);

  private final ObjectStore objects;
  private final Optional<ColdUsers.Cluster> cluster;
  private volatile boolean registered;

  private ColdTarget(ObjectStore objects, Optional<ColdUsers.Cluster> cluster) {
    this.objects = objects;
    this.cluster = cluster;
  }

  /**
   * Throws {@code IllegalArgumentException} if the target or its settings are malformed. Without a
   * cluster, the store can only be read.
   */
  public static ColdTarget open(String target, S3Settings s3, Optional<ColdUsers.Cluster> cluster) {
    return new ColdTarget(ObjectStore.open(target, s3, RETRY_LIMIT), cluster);
  }

  public ObjectStore objects() {
    return objects;
  }

  /** Whether a cold table has ever been created here. Throws if the place has other data. */
  public boolean exists() throws IOException {
    Optional<byte[]> found = objects.get(ObjectStore.MARKER);
    if (found.isPresent() && !Arrays.equals(found.get(), MARKER)) {
      throw new IOException(
          objects.location() + " holds backups or other data; give cold.target a place of its own");
    }
    return found.isPresent();
  }

  @Override
  public void prepare() throws IOException {
    if (!exists()) {
      objects.put(ObjectStore.MARKER, MARKER);
    }
  }

  /** Keeps other clusters from deleting the objects that this one may use. */
  public void register() throws IOException {
    new ColdUsers(objects)
        .register(cluster.orElseThrow(() -> new IOException("only a cluster can write cold data")));
    registered = true;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    if (!registered) {
      register();
    }
    objects.put(name, content);
  }

  @Override
  public byte[] get(String name) throws IOException {
    return objects
        .get(name)
        .orElseThrow(() ->
            new IOException(
                objects.location()
                    + " has no object "
                    + name
                    + "; check cold.target and its mount"));
  }

  @Override
  public void close() {
    objects.close();
  }
}
