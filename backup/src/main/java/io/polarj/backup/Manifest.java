package io.polarj.backup;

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
import java.util.stream.Stream;

/**
 * Describes one backup. It is written last, so a backup without a manifest does not exist.
 *
 * @param millis a time just after the snapshot; the backup has no later commit
 * @param endLsn the end of the snapshot's redo, and the earliest point that can be restored
 * @param storedBytes the bytes that this backup added to the target
 * @param settings the source's sizes, for the restored cluster
 * @param contents the block with the {@link Contents}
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
    String contents) {
  static final String PREFIX = "backups/";
  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The snapshot's checkpoint, with the payload in hexadecimal. */
  public record Start(
      UUID database, long lsn, long epoch, int redoFormat, long redoFileBytes, String payload) {
    static Start of(Checkpoint checkpoint) {
      return new Start(
          new UUID(checkpoint.clusterIdHigh(), checkpoint.clusterIdLow()),
          checkpoint.lsn(),
          checkpoint.epoch(),
          RedoFormat.VERSION,
          checkpoint.redoFileBytes(),
          HexFormat.of().formatHex(checkpoint.payload()));
    }
  }

  /** IDs sort by time. */
  static String idAt(long millis) {
    return ID.format(Instant.ofEpochMilli(millis));
  }

  static List<String> keys(Repository repository) throws IOException {
    return repository.store().list(PREFIX).stream()
        .filter(key -> key.matches(PREFIX + "\\d{8}-\\d{6}-\\d{3}"))
        .toList();
  }

  String key() {
    return PREFIX + id;
  }

  Checkpoint checkpoint() {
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

  /** The keys of all blocks that a restore of this backup reads. */
  Set<String> blockKeys(Repository repository) throws IOException {
    Contents all = Contents.read(repository, this);
    return Stream.of(
            Stream.of(contents),
            all.redo().stream(),
            all.extents().stream().flatMap(Extent::blocks))
        .flatMap(hashes -> hashes.map(Repository::blockKey))
        .collect(Collectors.toSet());
  }
}
