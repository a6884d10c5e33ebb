package io.polarj.backup.repository;

import io.polarj.backup.store.MissingTargetException;
import io.polarj.backup.store.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Tells a store that a cluster has used from an empty mount point and from another store in its
 * place. A store has an empty object {@code identity/ID}, and the cluster remembers that ID. Two
 * writers that create a store at the same time leave two IDs, which are both valid.
 */
public record StoreIdentity(ObjectStore store) {
  private static final String PREFIX = "identity/";

  /** The {@link ObjectStore#MARKER} of one kind of store. */
  public interface Marker {
    /** Refuses a store with other contents, and a missing one unless it may be created. */
    void claim(boolean mayCreate) throws IOException;
  }

  /**
   * Prepares the store for writing, and makes the cluster remember it. Only a location that is new
   * to the cluster is created.
   *
   * @param init whether an operator has declared that this location replaces the remembered store
   */
  public KnownStore claim(KnownStores known, KnownStore.Role role, boolean init, Marker marker)
      throws IOException {
    Optional<KnownStore> remembered = known.find(store.location());
    KnownStore before = remembered.orElse(KnownStore.of(store.location(), role, ""));
    if (remembered.isPresent() && !init) {
      require(before);
    }
    marker.claim(init || remembered.isEmpty());
    String id = before.id();
    if (id.isEmpty()) {
      id = read().orElseGet(() -> UUID.randomUUID().toString());
    }
    if (!id.equals(before.id()) || init) {
      store.put(PREFIX + id, new byte[0]);
    }
    KnownStore after =
        new KnownStore(store.location(), role, id, before.reservation(), before.recordedTargets());
    if (!after.equals(before)) {
      known.put(after);
    }
    return after;
  }

  /** Empty for a store that only releases up to 0.3 have written to. */
  public Optional<String> read() throws IOException {
    return all().stream().findFirst();
  }

  public List<String> all() throws IOException {
    return keys().stream().map(key -> key.substring(PREFIX.length())).toList();
  }

  /** The keys of the objects that hold the IDs. */
  public List<String> keys() throws IOException {
    return store.list(PREFIX).stream()
        .filter(key -> key.matches(PREFIX + "[0-9a-f-]{36}"))
        .toList();
  }

  /** Throws unless the location holds the remembered store. */
  public void require(KnownStore remembered) throws IOException {
    if (store
        .get(remembered.id().isEmpty() ? ObjectStore.MARKER : PREFIX + remembered.id())
        .isEmpty()) {
      throw new MissingTargetException(
          store.location(),
          store.get(ObjectStore.MARKER).isPresent(),
          remembered.role() == KnownStore.Role.COLD
              ? "polarj cold init"
              : "polarj backup create --init");
    }
  }
}
