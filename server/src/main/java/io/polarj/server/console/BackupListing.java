package io.polarj.server.console;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.store.ObjectStore;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The backups in the configured target, the newest first. {@code target} is empty if none is set.
 */
record BackupListing(
    String target, List<Backup> backups, List<Inventory.Window> windows, List<String> problems) {
  private static final Duration RETRY_LIMIT = Duration.ofSeconds(5);

  record Backup(String id, long millis, long endLsn, long dataBytes, long storedBytes) {}

  static BackupListing read(Settings settings) {
    String target = BackupTargets.defaultTarget(settings);
    BackupListing empty = new BackupListing(target, List.of(), List.of(), List.of());
    if (target.isEmpty()) {
      return empty;
    }
    try (ObjectStore store = BackupTargets.open(target, settings, RETRY_LIMIT)) {
      Repository repository = new Repository(store);
      if (!repository.exists()) {
        return empty;
      }
      Inventory inventory = Inventory.ofRanges(repository);
      return new BackupListing(
          target,
          inventory.backups().stream()
              .map(backup ->
                  new Backup(
                      backup.id(),
                      backup.millis(),
                      backup.endLsn(),
                      backup.dataBytes(),
                      backup.storedBytes()))
              .sorted(Comparator.comparingLong(Backup::millis).reversed())
              .toList(),
          inventory.windows(),
          inventory.problems());
    } catch (IOException | StartException e) {
      return new BackupListing(
          target, List.of(), List.of(), List.of("Cannot list the backups: " + e.getMessage()));
    }
  }
}
