package io.polarj.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Describes one backup. It is written last, so a backup without a manifest does not exist.
 *
 * @param id IDs sort in the order of creation, and show the time unless the clock was ever later
 * @param millis a time just after the snapshot; the backup has no later commit
 * @param endLsn the end of the snapshot's redo, and the earliest point that can be restored
 * @param storedBytes the bytes that this backup added to the target
 * @param settings the source's sizes, for the restored cluster
 * @param contents the block with the {@link Contents}
 * @param cold null without a cold store, and below format level 0.4
 * @param databaseMicros the snapshot's last stored reading of the database time (see {@code
 *     ClockHistory}); null below format level 0.6
 */
public record Manifest(
    String id,
    long millis,
    Start start,
    long endLsn,
    Timelines timelines,
    long dataBytes,
    long storedBytes,
    Map<String, String> settings,
    String contents,
    @JsonInclude(JsonInclude.Include.NON_NULL) Cold cold,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long databaseMicros) {
  /** The state in a backup lasted at most this long beyond its {@code databaseMicros}. */
  public static final long MAX_READING_AGE_MICROS = 62_000_000;

  public static final String PREFIX = "backups/";
  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The snapshot's checkpoint, with the payload in hexadecimal. */
  public record Start(
      UUID database, long lsn, long epoch, int redoFormat, long redoFileBytes, String payload) {
    public static Start of(Checkpoint checkpoint) {
      return new Start(
          new UUID(checkpoint.clusterIdHigh(), checkpoint.clusterIdLow()),
          checkpoint.lsn(),
          checkpoint.epoch(),
          RedoFormat.VERSION,
          checkpoint.redoFileBytes(),
          HexFormat.of().formatHex(checkpoint.payload()));
    }
  }

  /**
   * The cold objects that the backup needs.
   *
   * @param store the location of the cold store
   * @param storeId its {@link StoreIdentity}, or empty
   * @param names the block with their names, one on each line
   * @param included whether each object is also a block of the repository
   */
  public record Cold(String store, String storeId, String names, int count, boolean included) {}

  /** The cold objects that this manifest names. */
  public Set<String> coldObjects(Repository repository) throws IOException {
    return cold == null
        ? Set.of()
        : new String(repository.readBlock(cold.names), UTF_8).lines().collect(Collectors.toSet());
  }

  /** The cold objects that the backup has copies of. */
  public Set<String> includedObjects(Repository repository) throws IOException {
    return cold != null && cold.included ? coldObjects(repository) : Set.of();
  }

  /** The hash in a cold object's name is salted, so its block can have it even if encrypted. */
  public static String blockOf(String coldObject) {
    return coldObject.substring(coldObject.lastIndexOf('/') + 1);
  }

  /** The time that an ID shows. */
  public static long millisOf(String id) {
    return ID.parse(id, Instant::from).toEpochMilli();
  }

  /** The ID of a new backup, which sorts after all others. The caller holds the target's lock. */
  public static String nextId(Repository repository, long millis) throws IOException {
    List<String> keys = keys(repository);
    return keys.isEmpty()
        ? idAt(millis)
        : idAt(Math.max(millis, millisOf(keys.getLast().substring(PREFIX.length())) + 1));
  }

  public static String idAt(long millis) {
    return ID.format(Instant.ofEpochMilli(millis));
  }

  public static List<String> keys(Repository repository) throws IOException {
    return repository.store().list(PREFIX).stream()
        .filter(key -> key.matches(PREFIX + "\\d{8}-\\d{6}-\\d{3}"))
        .toList();
  }

  public String key() {
    return PREFIX + id;
  }

  public Checkpoint checkpoint() {
    RedoFormat.requireSupported(start.redoFormat(), "backup " + id);
    return new Checkpoint(
        0,
        start.lsn(),
        start.epoch(),
        start.database().getMostSignificantBits(),
        start.database().getLeastSignificantBits(),
        start.redoFileBytes(),
        HexFormat.of().parseHex(start.payload()),
        timelines,
        0);
  }
}
