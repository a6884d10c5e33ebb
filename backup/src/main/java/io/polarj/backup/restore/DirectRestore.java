package io.polarj.backup.restore;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.ControlFile;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A plan that is saved for the cluster's first start, which restores it straight into the new
 * volume. The point is fixed, however far the archive advances meanwhile.
 *
 * @param target the location of the repository
 * @param sizeBytes the space that the files need
 */
record DirectRestore(
    String target, Manifest backup, TimelineHead head, long stopLsn, long sizeBytes) {
  private static final ControlFile FILE = new ControlFile("/direct-restore", 1);

  static DirectRestore of(RestorePlan plan, long sizeBytes) {
    return new DirectRestore(
        plan.repository().location(), plan.backup(), plan.head(), plan.stopLsn(), sizeBytes);
  }

  static Optional<DirectRestore> read(FileSystem files) throws IOException {
    Optional<MessageReader> saved = FILE.read(files);
    return saved.isEmpty()
        ? Optional.empty()
        : Optional.of(new ObjectMapper().readValue(saved.get().getBytes(), DirectRestore.class));
  }

  static void remove(FileSystem files) throws IOException {
    BaseCopy.removeIfPresent(files, FILE.path());
  }

  void write(FileSystem files) throws IOException {
    FILE.write(files, new MessageWriter().putBytes(Repository.toJson(this)));
  }

  /** Restores the database, or resumes that. */
  void run(DatabaseStorage storage, StoreAccess access, Consumer<String> output)
      throws IOException {
    try (ObjectStore store = access.opener().apply(target)) {
      Inventory inventory = new Inventory(new Repository(store));
      if (!inventory.backups().contains(backup)) {
        throw new IOException(
            "backup %s in %s was pruned or damaged after `polarj restore`"
                .formatted(backup.id(), target));
      }
      RestorePlan plan = new RestorePlan(inventory, head, backup, stopLsn, List.of());
      new Restore(plan, storage, output).run();
    }
    Restore.forgetProgress(storage.volume());
  }
}
