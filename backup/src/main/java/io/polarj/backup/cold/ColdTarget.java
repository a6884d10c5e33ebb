package io.polarj.backup.cold;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.backup.encryption.Encryption;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.Workers;
import io.polarj.backup.store.MissingTargetException;
import io.polarj.backup.store.ObjectStore;
import io.polarj.backup.store.S3Settings;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.lsm.cold.ColdStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * A cold store: a directory or a bucket. An engine can only read it; a cluster writes through a
 * {@link ColdMember}. Thread-safe.
 */
public record ColdTarget(ObjectStore objects) implements ColdStore {
  /** A statement that needs an unreachable store fails after this time. */
  private static final Duration RETRY_LIMIT = Duration.ofSeconds(10);

  private static final byte[] MARKER = "PolarJ cold extents, format 1\n".getBytes(UTF_8);

  /** Throws {@code IllegalArgumentException} if the target or its settings are malformed. */
  public static ColdTarget open(String target, S3Settings s3, Encryption encryption) {
    return new ColdTarget(encryption.apply(ObjectStore.open(target, s3, RETRY_LIMIT)));
  }

  public String location() {
    return objects.location();
  }

  /** Throws if the place has other data. */
  public boolean exists() throws IOException {
    Optional<byte[]> found = objects.get(ObjectStore.MARKER);
    if (found.isPresent() && !Arrays.equals(found.get(), MARKER)) {
      throw new IOException(
          location() + " holds backups or other data; give cold.target a place of its own");
    }
    return found.isPresent();
  }

  /** See {@code StoreIdentity.Marker}. */
  public void claim(boolean mayCreate) throws IOException {
    if (exists()) {
      return;
    }
    if (!mayCreate) {
      throw new MissingTargetException(location(), false, "polarj cold init");
    }
    objects.put(ObjectStore.MARKER, MARKER);
  }

  /** Reads an object and verifies its digest. */
  public byte[] read(String name) throws IOException {
    byte[] content =
        objects
            .get(name)
            .orElseThrow(() -> new DamagedObjectException(location(), name, "is missing"));
    if (!ColdObjects.isIntact(name, content)) {
      throw new DamagedObjectException(location(), name, "is damaged: its checksum is wrong");
    }
    return content;
  }

  /** Reads the objects, and returns a message for each damaged or missing one, by its name. */
  public Map<String, String> damage(
      Collection<String> names, Consumer<String> output, Workers.Task<String> beforeRead)
      throws IOException {
    Map<String, String> damage = new ConcurrentSkipListMap<>();
    if (!names.isEmpty() && !exists()) {
      String message =
          "the cold store " + location() + " is missing (check cold.target and its mount)";
      names.forEach(name -> damage.put(name, message));
      return damage;
    }
    try (Step step = Step.ofObjects("verifying cold objects", names.size(), output)) {
      Workers.forEach(
          names,
          name -> {
            beforeRead.run(name);
            try {
              read(name);
            } catch (DamagedObjectException e) {
              damage.put(name, e.getMessage());
            }
            step.advance(1);
          });
    }
    return damage;
  }

  @Override
  public byte[] get(String name) throws IOException {
    return objects
        .get(name)
        .orElseThrow(() ->
            new IOException(
                location() + " has no object " + name + "; check cold.target and its mount"));
  }

  @Override
  public void prepare() throws IOException {
    throw readOnly();
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    throw readOnly();
  }

  private static IOException readOnly() {
    return new IOException("only a running cluster can write cold data");
  }

  @Override
  public void close() {
    objects.close();
  }
}
