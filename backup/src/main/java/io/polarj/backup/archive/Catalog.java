package io.polarj.backup.archive;

import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.StoreIdentity;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the objects that no other object names: manifests, timeline heads, identities and keys.
 * Without it, a target that has lost one of them looks like a complete, smaller target.
 *
 * <p>An object is listed after it is written, and unlisted before it is deleted. A <i>flag</i>
 * object, written once, and a mark in each manifest show that the target has a catalog, so a lost
 * catalog is detected too.
 *
 * <p>The catalog and the flag are stored under the names of blocks. A prune of a release up to 0.4,
 * which does not update the catalog, therefore deletes them as unused instead of leaving a stale
 * list.
 *
 * <p>The archiver updates the catalog without the target's lock. An entry that such a race loses
 * returns with the next update.
 */
@NullMarked
public final class Catalog {
  private static final String KEY = Repository.reservedKey(0);
  private static final String FLAG_KEY = Repository.reservedKey(1);

  private static final Logger LOG = LoggerFactory.getLogger(Catalog.class);

  record Content(NavigableSet<String> keys) {}

  /**
   * How a target compares with its catalog.
   *
   * @param exists whether the target has both a readable catalog and the flag
   * @param damage why a catalog that should exist cannot be read
   * @param lost the listed keys whose objects are missing
   */
  record Comparison(boolean exists, Optional<String> damage, List<String> lost) {}

  private final Repository repository;

  public Catalog(Repository repository) {
    this.repository = repository;
  }

  /** Lists all present objects. Lost objects stay listed. */
  public void update() throws IOException {
    updateWithout(Set.of());
  }

  /** Like {@link #update}, but unlists the keys, whether or not their objects exist. */
  public void updateWithout(Collection<String> removed) throws IOException {
    NavigableSet<String> keys = readOrEmpty();
    keys.addAll(present());
    removed.forEach(keys::remove);
    write(keys);
  }

  /** Accepts all losses. */
  public void rebuild() throws IOException {
    write(present());
  }

  /** Writes only if the key is not listed. */
  void include(String key) throws IOException {
    if (!readOrEmpty().contains(key) || !hasIntactFlag()) {
      update();
    }
  }

  /** Tolerates concurrent backups, prunes and archivers. */
  Comparison compare() throws IOException {
    try {
      boolean flagged = repository.find(FLAG_KEY).isPresent();
      boolean expected = flagged || hasMarkedManifest();
      Optional<NavigableSet<String>> listed = read();
      if (listed.isEmpty() && expected) {
        throw new DamagedObjectException(repository, KEY, "is missing");
      }
      NavigableSet<String> lost = listed.orElseGet(TreeSet::new);
      lost.removeAll(present());
      if (!lost.isEmpty()) {
        lost.retainAll(read().orElseGet(TreeSet::new)); // A prune may have unlisted them meanwhile.
      }
      return new Comparison(flagged, Optional.empty(), List.copyOf(lost));
    } catch (DamagedObjectException e) {
      String damage =
          e.getMessage()
              + "; it is part of the target's catalog, so other objects may be missing too. Copy the target again."
              + " If release 0.4 or older has pruned it after a rollback, run `polarj backup create`, which rewrites the catalog";
      return new Comparison(false, Optional.of(damage), List.of());
    }
  }

  private boolean hasMarkedManifest() throws IOException {
    for (String key : Manifest.keys(repository).reversed()) {
      if (repository.hasCatalogMark(key)) {
        return true;
      }
    }
    return false;
  }

  private NavigableSet<String> present() throws IOException {
    NavigableSet<String> keys = new TreeSet<>(Manifest.keys(repository));
    keys.addAll(TimelineHead.keys(repository));
    keys.addAll(new StoreIdentity(repository.store()).keys());
    keys.addAll(repository.store().keyObjects());
    return keys;
  }

  private Optional<NavigableSet<String>> read() throws IOException {
    Optional<byte[]> stored = repository.find(KEY);
    return stored.isEmpty()
        ? Optional.empty()
        : Optional.of(repository.parseJson(KEY, stored.get(), Content.class).keys());
  }

  private NavigableSet<String> readOrEmpty() throws IOException {
    try {
      return read().orElseGet(TreeSet::new);
    } catch (DamagedObjectException e) {
      LOG.warn("the target's catalog will be rebuilt: {}", e.getMessage());
      return new TreeSet<>();
    }
  }

  private void write(NavigableSet<String> keys) throws IOException {
    repository.writeJson(KEY, new Content(keys));
    if (!hasIntactFlag()) {
      repository.writeJson(FLAG_KEY, KEY);
    }
  }

  private boolean hasIntactFlag() throws IOException {
    try {
      return repository.find(FLAG_KEY).isPresent();
    } catch (DamagedObjectException _) {
      return false;
    }
  }
}
