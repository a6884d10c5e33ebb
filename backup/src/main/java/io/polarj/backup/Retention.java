package io.polarj.backup;

import io.polarj.backup.archive.Catalog;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Segment;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.cold.ColdVerification;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.BlockSet;
import io.polarj.backup.repository.BlockWalk;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.RepositoryLock;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The backups that a prune keeps.
 *
 * @param count the minimum number of newest backups, at least 1
 * @param expiry every later point stays restorable
 */
public record Retention(int count, Expiry expiry) {
  /** Finds the end of the points that need not stay restorable. */
  public interface Expiry {
    /** The backups with keys up to the result were created by then. */
    String lastKey(Inventory inventory);
  }

  /** The IDs of the removed backups, and the number of other removed objects. */
  public record Pruned(List<String> backups, int objects) {}

  /** Trusts the clocks, and keeps every point from that time on. */
  public Retention(int count, long sinceMillis) {
    this(count, _ -> Manifest.PREFIX + Manifest.idAt(sinceMillis));
  }

  /** Keeps only the newest backups, and what the histories need. */
  public static Retention ofCount(int count) {
    return new Retention(count, _ -> Manifest.PREFIX + Character.MAX_VALUE);
  }

  /** Keeps every point that is not known to have the age. No step of a clock shortens it. */
  public static Retention ofAge(int count, Duration age) {
    return new Retention(
        count, inventory -> BackupAges.newestWithAge(inventory, age).map(Manifest::key).orElse(""));
  }

  private record Unused(BlockSet blocks, List<Segment> segments, Set<String> timelineKeys) {
    int count() {
      return blocks.size() + segments.size() + timelineKeys.size();
    }
  }

  /**
   * Removes manifests first, so an interrupted prune leaves only complete backups. With {@code
   * verify}, it removes a backup only after it has read the newest one.
   */
  public Pruned prune(Repository repository, StoreAccess access, boolean dryRun, boolean verify)
      throws IOException {
    repository.requireExists();
    try (RepositoryLock lock = RepositoryLock.acquire(repository, "prune")) {
      List<String> present = Manifest.keys(repository);
      if (present.isEmpty()) {
        throw new IOException(
            repository.location() + " has no complete backup, so nothing was pruned");
      }
      Inventory inventory = stableInventory(repository, present.size());
      // A lost backup counts, so that its blocks stay until it would have expired.
      List<String> manifests =
          Stream.concat(present.stream(), inventory.lostKeys().stream())
              .filter(key -> key.startsWith(Manifest.PREFIX))
              .sorted()
              .toList();
      requireKnownHistories(inventory);
      Set<String> kept = kept(inventory, manifests);
      List<String> expired = manifests.stream().filter(key -> !kept.contains(key)).toList();
      Unused unused = unused(inventory, kept);
      if (verify && !expired.isEmpty()) {
        requireIntact(repository, manifests.getLast());
        requireColdObjects(inventory, access, lock);
      }
      if (!dryRun) {
        List<String> unlisted =
            Stream.concat(expired.stream(), unused.timelineKeys.stream()).toList();
        Catalog catalog = new Catalog(repository);
        catalog.updateWithout(unlisted);
        delete(repository, lock, expired, unused);
        catalog.updateWithout(unlisted); // An archiver may have listed them again meanwhile.
        repository.store().removePartialWrites();
      }
      return new Pruned(
          expired.stream().map(key -> key.substring(Manifest.PREFIX.length())).toList(),
          unused.count());
    }
  }

  private static void delete(
      Repository repository, RepositoryLock lock, List<String> manifests, Unused unused)
      throws IOException {
    try (Step step =
        Step.ofObjects("removing objects", (long) manifests.size() + unused.count(), _ -> {})) {
      Workers.Task<String> delete =
          key -> {
            lock.renew();
            repository.store().delete(key);
            step.advance(1);
          };
      Workers.forEach(manifests, delete);
      for (String directory : unused.blocks.directories()) {
        List<String> keys = new ArrayList<>();
        repository.forEachBlock(
            directory,
            hash -> {
              if (unused.blocks.contains(hash)) {
                keys.add(Repository.blockKey(hash));
              }
            });
        Workers.forEach(keys, delete);
      }
      Workers.forEach(unused.segments, segment -> delete.run(segment.key()));
      Workers.forEach(unused.timelineKeys, delete);
    }
  }

  /** An object that was unreadable only for a moment may belong to a history that must be kept. */
  private static Inventory stableInventory(Repository repository, int manifests)
      throws IOException {
    Inventory inventory = new Inventory(repository);
    if (inventory.backups().size() != manifests || !inventory.damageAndLosses().isEmpty()) {
      Inventory again = new Inventory(repository);
      if (again.backups().size() != inventory.backups().size()
          || !again.damageAndLosses().equals(inventory.damageAndLosses())) {
        throw new IOException(
            repository.location()
                + " changed while it was read, so nothing was pruned; check its mount and retry");
      }
    }
    return inventory;
  }

  /** A history whose head is unknown may depend on any backup. */
  private static void requireKnownHistories(Inventory inventory) throws IOException {
    if (inventory.catalogDamage().isPresent()) {
      throw incomplete(inventory.catalogDamage().get());
    }
    if (!inventory.unreadableHeads().isEmpty()) {
      throw incomplete(
          new DamagedObjectException(
                  inventory.repository(),
                  inventory.unreadableHeads().getFirst(),
                  "is missing or damaged")
              .getMessage());
    }
  }

  private static Manifest readKept(Repository repository, String key) throws IOException {
    try {
      return repository.readJson(key, Manifest.class);
    } catch (DamagedObjectException e) {
      throw incomplete(e.getMessage());
    }
  }

  private static IOException incomplete(String damage) {
    return new IOException(
        damage
            + "; nothing was pruned, because the target is incomplete. Run `polarj backup verify`");
  }

  /**
   * The newest backups, and the base of every history that has advanced since the oldest of them. A
   * restored cluster depends on an older backup until it has one of its own.
   */
  private Set<String> kept(Inventory inventory, List<String> manifests) throws IOException {
    String cutoff = expiry.lastKey(inventory);
    long older = manifests.stream().filter(key -> key.compareTo(cutoff) <= 0).count();
    int first = (int) Math.max(0, Math.min(manifests.size() - count, older - 1));
    Set<String> kept = new HashSet<>(manifests.subList(first, manifests.size()));
    long firstMillis = readKept(inventory.repository(), manifests.get(first)).millis();
    Set<String> unreadable = new HashSet<>(manifests);
    inventory.backups().forEach(backup -> unreadable.remove(backup.key()));
    for (TimelineHead history : inventory.leaves()) {
      List<Manifest> backups = inventory.backupsOf(history);
      if (history.endMillis() >= firstMillis
          || backups.stream()
              .anyMatch(backup -> backup.key().compareTo(manifests.get(first)) >= 0)) {
        Optional<String> base =
            backups.reversed().stream()
                .filter(backup -> backup.key().compareTo(cutoff) <= 0)
                .findFirst()
                .map(Manifest::key);
        base.ifPresent(kept::add);
        // Any of these may be the true base.
        unreadable.stream().filter(key -> key.compareTo(base.orElse("")) > 0).forEach(kept::add);
      }
    }
    return kept;
  }

  private static void requireIntact(Repository repository, String manifest) throws IOException {
    List<Manifest> newest = List.of(repository.readJson(manifest, Manifest.class));
    try (Step step =
            Step.ofObjects(
                "verifying the newest backup", BlockWalk.count(repository, newest), _ -> {});
        Workers workers = new Workers()) {
      BlockWalk.all(
          repository, newest, hash -> workers.submit(() -> requireBlock(repository, hash, step)));
    }
  }

  private static void requireBlock(Repository repository, String hash, Step step)
      throws IOException {
    try {
      repository.verify(Repository.blockKey(hash));
    } catch (DamagedObjectException e) {
      throw new IOException(
          e.getMessage()
              + "; nothing was pruned, because the newest backup needs it. Create a new backup",
          e);
    }
    step.advance(1);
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

  /** Fails if a kept backup is incomplete. */
  private static Unused unused(Inventory inventory, Set<String> kept) throws IOException {
    Repository repository = inventory.repository();
    List<Manifest> backups = new ArrayList<>();
    for (String key : kept) {
      backups.add(readKept(repository, key));
    }
    BlockSet blocks =
        BlockWalk.requirePresent(
            repository,
            backups,
            "is missing from a backup to keep, so nothing was pruned; create a new backup");
    long oldestLsn = backups.stream().mapToLong(Manifest::endLsn).min().orElseThrow();
    Set<String> timelines = new HashSet<>(inventory.timelineKeys());
    inventory.heads().stream()
        .filter(head -> head.endLsn() >= oldestLsn)
        .forEach(head -> timelines.remove(head.key()));
    inventory.segments().stream()
        .filter(segment -> segment.endLsn() > oldestLsn)
        .forEach(segment ->
            timelines.remove(TimelineHead.PREFIX + TimelineHead.name(segment.timeline())));
    return new Unused(
        blocks,
        inventory.segments().stream().filter(segment -> segment.endLsn() <= oldestLsn).toList(),
        timelines);
  }
}
