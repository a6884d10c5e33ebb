package io.polarj.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The backups that a prune keeps.
 *
 * @param count the minimum number of newest backups, at least 1
 * @param sinceMillis every point from this time on stays restorable
 */
public record Retention(int count, long sinceMillis) {
  /** The IDs of the removed backups, and the number of other removed objects. */
  public record Pruned(List<String> backups, int objects) {}

  /**
   * Removes manifests first, so an interrupted prune leaves only complete backups. With {@code
   * verify}, it removes a backup only after it has read the newest one.
   */
  public Pruned prune(Repository repository, StoreAccess access, boolean dryRun, boolean verify)
      throws IOException {
    repository.requireExists();
    try (RepositoryLock lock = RepositoryLock.acquire(repository, "prune")) {
      List<String> manifests = Manifest.keys(repository);
      if (manifests.isEmpty()) {
        throw new IOException(
            repository.location() + " has no complete backup, so nothing was pruned");
      }
      Inventory inventory = stableInventory(repository, manifests.size());
      Set<String> kept = kept(inventory, manifests);
      List<String> expired = manifests.stream().filter(key -> !kept.contains(key)).toList();
      List<List<String>> unused = unused(inventory, kept);
      if (verify && !expired.isEmpty()) {
        requireIntact(repository, manifests.getLast(), lock);
        requireColdObjects(inventory, access, lock);
      }
      if (!dryRun) {
        Workers.Task<String> delete =
            key -> {
              lock.renew();
              repository.store().delete(key);
            };
        Workers.forEach(expired, Workers.TRANSFERS, delete);
        for (List<String> keys : unused) {
          Workers.forEach(keys, Workers.TRANSFERS, delete);
        }
        repository.store().removePartialWrites();
      }
      return new Pruned(
          expired.stream().map(key -> key.substring(Manifest.PREFIX.length())).toList(),
          unused.stream().mapToInt(List::size).sum());
    }
  }

  /** An object that was unreadable only for a moment may belong to a history that must be kept. */
  private static Inventory stableInventory(Repository repository, int manifests)
      throws IOException {
    Inventory inventory = new Inventory(repository);
    if (inventory.backups().size() != manifests || !inventory.damage().isEmpty()) {
      Inventory again = new Inventory(repository);
      if (again.backups().size() != inventory.backups().size()
          || !again.damage().equals(inventory.damage())) {
        throw new IOException(
            repository.location()
                + " changed while it was read, so nothing was pruned; check its mount and retry");
      }
    }
    return inventory;
  }

  /**
   * The newest backups, and the base of every history that has advanced since the oldest of them. A
   * restored cluster depends on an older backup until it has one of its own.
   */
  private Set<String> kept(Inventory inventory, List<String> manifests) throws IOException {
    String cutoff = Manifest.PREFIX + Manifest.idAt(sinceMillis);
    long older = manifests.stream().filter(key -> key.compareTo(cutoff) <= 0).count();
    int first = (int) Math.max(0, Math.min(manifests.size() - count, older - 1));
    Set<String> kept = new HashSet<>(manifests.subList(first, manifests.size()));
    long firstMillis =
        inventory.repository().readJson(manifests.get(first), Manifest.class).millis();
    for (TimelineHead history : inventory.leaves()) {
      if (history.endMillis() >= firstMillis) {
        inventory.backupsOf(history).reversed().stream()
            .filter(backup -> backup.millis() <= sinceMillis)
            .findFirst()
            .ifPresent(base -> kept.add(base.key()));
      }
    }
    return kept;
  }

  private static void requireIntact(Repository repository, String manifest, RepositoryLock lock)
      throws IOException {
    Workers.forEach(
        repository.readJson(manifest, Manifest.class).blockKeys(repository),
        Workers.TRANSFERS,
        key -> {
          lock.renew();
          try {
            repository.read(key);
          } catch (DamagedObjectException e) {
            throw new IOException(
                e.getMessage()
                    + "; nothing was pruned, because the newest backup needs it. Create a new backup",
                e);
          }
        });
  }

  private static void requireColdObjects(
      Inventory inventory, StoreAccess access, RepositoryLock lock) throws IOException {
    Manifest newest = inventory.backups().getLast();
    if (access.coldLocation(inventory, newest).isEmpty()) {
      return;
    }
    ColdVerification cold = new ColdVerification(inventory, access);
    cold.addWithoutArchive(newest);
    List<String> damage = cold.run(_ -> {}, _ -> lock.renew());
    if (!damage.isEmpty()) {
      throw new IOException(
          damage.getFirst() + ", so nothing was pruned. --quick skips this check");
    }
  }

  /**
   * Returns blocks, segments and timelines, in that order. Fails if a kept backup is incomplete.
   */
  private static List<List<String>> unused(Inventory inventory, Set<String> kept)
      throws IOException {
    Repository repository = inventory.repository();
    Set<String> blocks = new HashSet<>(repository.store().list(Repository.BLOCKS));
    Set<String> needed = new HashSet<>();
    List<Long> ends = new ArrayList<>();
    for (String key : kept) {
      Manifest backup = repository.readJson(key, Manifest.class);
      needed.addAll(backup.blockKeys(repository));
      ends.add(backup.endLsn());
    }
    for (String key : needed) {
      if (!blocks.remove(key)) {
        throw new DamagedObjectException(
            repository,
            key,
            "is missing from a backup to keep, so nothing was pruned; create a new backup");
      }
    }
    long oldestLsn = Collections.min(ends);
    Set<String> timelines = new HashSet<>(inventory.timelineKeys());
    inventory.heads().stream()
        .filter(head -> head.endLsn() >= oldestLsn)
        .forEach(head -> timelines.remove(head.key()));
    inventory.segments().stream()
        .filter(segment -> segment.endLsn() > oldestLsn)
        .forEach(segment ->
            timelines.remove(TimelineHead.PREFIX + TimelineHead.name(segment.timeline())));
    return List.of(
        blocks.stream().filter(key -> key.matches(Repository.BLOCKS + "../[0-9a-f]{64}")).toList(),
        inventory.segments().stream()
            .filter(segment -> segment.endLsn() <= oldestLsn)
            .map(Segment::key)
            .toList(),
        List.copyOf(timelines));
  }
}
