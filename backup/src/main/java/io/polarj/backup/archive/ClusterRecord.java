package io.polarj.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.StoreIdentity;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The newest backup and the newest redo that a host has written to each target. An older copy of a
 * target is consistent in itself, so only this record shows that it ends early. It is kept in the
 * data directory, where commands can read it while the cluster is down.
 *
 * <p>An entry is written after the target's objects. Read it before them.
 */
@NullMarked
public final class ClusterRecord {
  public static final String DIRECTORY = "backup-record";

  private static final ObjectMapper JSON = new ObjectMapper();

  public enum Kind {
    BACKUP,
    ARCHIVE
  }

  /**
   * {@code identity} is the target's {@link StoreIdentity}, which its copies share. The time of a
   * backup is that in its ID.
   */
  public record Entry(
      Kind kind, String location, String identity, long timeline, long lsn, long millis) {
    static Entry of(Kind kind, String location, String identity, TimelineHead end) {
      long timeline = end.timelines().idAt(end.endLsn());
      return new Entry(kind, location, identity, timeline, end.endLsn(), end.endMillis());
    }

    /** Also true if later backups have allowed a prune to remove the recorded point. */
    boolean isIn(Inventory target) {
      return switch (kind) {
        case BACKUP ->
            target.backups().stream().anyMatch(backup -> Manifest.millisOf(backup.id()) >= millis);
        case ARCHIVE ->
            target.backups().stream().allMatch(backup -> backup.endLsn() > lsn)
                || target.heads().stream()
                    .anyMatch(
                        head -> head.endLsn() >= lsn && head.timelines().contains(timeline, lsn));
      };
    }

    String describe() {
      return switch (kind) {
        case BACKUP ->
            "wrote backup %s (LSN %d) to %s".formatted(Manifest.idAt(millis), lsn, location);
        case ARCHIVE ->
            "archived redo up to %s (LSN %d) in %s"
                .formatted(Instant.ofEpochMilli(millis), lsn, location);
      };
    }
  }

  private final Path directory;

  public ClusterRecord(Path dataDirectory) {
    directory = dataDirectory.resolve(DIRECTORY);
  }

  public void putBackup(Repository target, Manifest backup) throws IOException {
    String identity = new StoreIdentity(target.store()).read().orElse("");
    put(
        Entry.of(
            Kind.BACKUP,
            target.location(),
            identity,
            TimelineHead.of(backup).at(Manifest.millisOf(backup.id()), null)));
  }

  /** Replaces the entry of the same kind and location. */
  public void put(Entry entry) throws IOException {
    String name = fileName(entry.kind, entry.location);
    PrivateFiles.write(
        PrivateFiles.createDirectories(directory).resolve(name), JSON.writeValueAsString(entry));
  }

  private static String fileName(Kind kind, String location) {
    return "%s-%.16s.json"
        .formatted(kind.name().toLowerCase(Locale.ROOT), Repository.hash(location.getBytes(UTF_8)));
  }

  /** Whether anything was written to that location. */
  public boolean mentions(String location) {
    return Stream.of(Kind.values())
        .anyMatch(kind -> Files.exists(directory.resolve(fileName(kind, location))));
  }

  /** The entries of the target, and of the target that it is a copy of. */
  public List<Entry> entriesOf(Repository target, Consumer<String> output) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    target.requireExists();
    List<String> identities = new StoreIdentity(target.store()).all();
    List<Entry> entries = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.json")) {
      for (Path file : files) {
        try {
          entries.add(JSON.readValue(Files.readAllBytes(file), Entry.class));
        } catch (JacksonException _) {
          output.accept("warning: " + file + " is damaged and was not compared; delete it");
        }
      }
    }
    entries.removeIf(entry ->
        identities.isEmpty()
            ? !entry.location.equals(target.location())
            : !identities.contains(entry.identity));
    return entries;
  }

  /** A restored cluster begins a history of its own. */
  public void delete() throws IOException {
    if (Files.exists(directory)) {
      Directories.delete(directory);
    }
  }
}
