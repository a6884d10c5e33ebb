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
public record ColdTarget(ObjectStore objects) implements ColdStore {
  /** A statement that needs an unreachable store fails after this time. */
  private static final Duration RETRY_LIMIT = Duration.ofSeconds(10);

  private static final String MARKER_TEXT = "PolarJ cold extents, format 1\n";

  /** Throws {@code IllegalArgumentException} if the target or its settings are malformed. */
  public static ColdTarget open(String target, S3Settings s3) {
    return new ColdTarget(ObjectStore.open(target, s3, RETRY_LIMIT));
  }

  @Override
  public void prepare() throws IOException {
    byte[] marker = MARKER_TEXT.getBytes(StandardCharsets.UTF_8);
    Optional<byte[]> found = objects.get(ObjectStore.MARKER);
    if (found.isEmpty()) {
      objects.put(ObjectStore.MARKER, marker);
    } else if (!Arrays.equals(found.get(), marker)) {
      throw new IOException(
          objects.location() + " holds backups or other data; give cold.target a place of its own");
    }
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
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
