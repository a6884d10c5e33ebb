package io.polarj.testbed.campaign;

import io.polarj.backup.BackupWriter;
import io.polarj.backup.Retention;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePoint;
import io.polarj.backup.store.ObjectStore;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.backup.command.SnapshotBackup;
import io.polarj.server.config.Settings;
import io.polarj.testbed.support.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The backup target of a campaign, and its faults. */
@NullMarked
public final class Archive {
  private final Path directory;
  private final Repository repository;

  /** The target in a workspace. */
  public static Archive in(Path root) {
    return new Archive(root.resolve("archive"));
  }

  private Archive(Path directory) {
    this.directory = directory;
    repository = new Repository(BackupTargets.open(directory.toString(), Settings.defaults()));
  }

  public Path directory() {
    return directory;
  }

  public void backUp(Path data) throws IOException {
    SnapshotBackup.create(
        data, repository, new BackupWriter.Options(0, false, false, false, false), _ -> {});
  }

  public void prune() throws IOException {
    new Retention(1, System.currentTimeMillis())
        .prune(repository, BackupTargets.access(Settings.defaults()), false, false);
  }

  public List<String> problems() throws IOException {
    return Inventory.ofRanges(repository).problems();
  }

  public void restoreInto(Path data) throws IOException {
    restore(data, new Inventory(repository), Optional.empty());
  }

  /** Restores the latest state with the most redo, across all the failovers since that backup. */
  public void restoreFromOldestBackup(Path data) throws IOException {
    Inventory inventory = new Inventory(repository);
    restore(data, inventory, inventory.backups().stream().map(Manifest::id).sorted().findFirst());
  }

  private static void restore(Path data, Inventory inventory, Optional<String> backup)
      throws IOException {
    RestorePlan plan =
        RestorePlan.of(inventory, new RestorePoint.Latest(), backup, Optional.empty());
    new RestoredDatabase(data)
        .create(plan, /* direct= */ false, /* allowMissingCold= */ false, _ -> {});
  }

  /** Ending the fault fails if the directory was created again. */
  ActiveFault lose() throws IOException {
    Path away = Files.move(directory, directory.resolveSibling("archive.away"));
    return () -> Files.move(away, directory);
  }

  /**
   * Puts a pipe in the place of the marker, which every pass of the archiver reads. That read then
   * hangs as on a dead network mount, and finds the object truncated when the fault ends.
   */
  ActiveFault stall() throws IOException {
    Path marker = directory.resolve(ObjectStore.MARKER);
    Path saved = directory.resolveSibling("marker.saved");
    Path pipe = directory.resolveSibling("marker.pipe");
    Files.copy(marker, saved);
    Programs.run("mkfifo", pipe.toString());
    RandomAccessFile writer = new RandomAccessFile(pipe.toFile(), "rw");
    Files.move(pipe, marker, StandardCopyOption.ATOMIC_MOVE);
    return () -> {
      try (writer) {
        Files.move(saved, marker, StandardCopyOption.ATOMIC_MOVE);
      }
    };
  }
}
