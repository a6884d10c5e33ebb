package io.polarj.backup.encryption;

import io.polarj.backup.repository.Envelope;
import io.polarj.backup.store.MissingTargetException;
import io.polarj.backup.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The {@link KeyObject}s of one store: the marker has the current one, and {@code keys/} has one
 * more for each rotation. Thread-safe.
 *
 * <p>A data key is copied to {@code keys/} before it encrypts anything. Processes that create the
 * store or rotate its key at the same time may therefore overwrite each other's marker, and need
 * neither a lock nor conditional writes.
 */
@NullMarked
public final class StoreKeys {
  private record Marker(byte[] stored, KeyObject keys) {}

  private final ObjectStore store;
  private final MasterKeys masters;
  private final Map<String, CipherKey> dataKeysById = new ConcurrentHashMap<>();
  private volatile @Nullable Marker lastRead;
  private volatile @Nullable KeyObject lastCopied;

  StoreKeys(ObjectStore store, MasterKeys masters) {
    this.store = store;
    this.masters = masters;
  }

  /** Leaves an existing marker in place. */
  void create(byte[] marker) throws IOException {
    KeyObject keys = new KeyObject(masters.first(), CipherKey.random(), CipherKey.random(), marker);
    if (readMarker().isEmpty()) {
      store.put(ObjectStore.MARKER, keys.encode());
    }
  }

  /** Needs a master key only if the marker has changed. */
  Optional<KeyObject> readMarker() throws IOException {
    byte[] stored = store.get(ObjectStore.MARKER).orElse(null);
    if (stored == null) {
      return Optional.empty();
    }
    Marker marker = lastRead;
    if (marker == null || !Arrays.equals(marker.stored, stored)) {
      marker = new Marker(stored, decodeMarker(stored));
      lastRead = marker;
    }
    return Optional.of(marker.keys);
  }

  private KeyObject decodeMarker(byte[] stored) throws IOException {
    if (!KeyObject.hasMagic(stored) && copyNames().isEmpty()) {
      throw new IOException(
          store.location()
              + " is not encrypted, but a key is set; use a new location, or list this one in backup.plain.targets");
    }
    return KeyObject.decode(stored, masters, store.location())
        .orElseThrow(() ->
            damaged(
                ObjectStore.MARKER,
                "copy an object of keys/ over it, and run `polarj key rotate`"));
  }

  private KeyObject current() throws IOException {
    return readMarker().orElseThrow(() -> new MissingTargetException(store.location()));
  }

  CipherKey nameKey() throws IOException {
    Marker marker = lastRead;
    return (marker == null ? current() : marker.keys).names();
  }

  /** Reads the marker each time, because the key may have been rotated or the store replaced. */
  CipherKey writeKey() throws IOException {
    KeyObject keys = current();
    if (keys != lastCopied) {
      if (store.get(keys.copyName()).isEmpty()) {
        store.put(keys.copyName(), keys.encode());
      }
      lastCopied = keys;
    }
    return keys.data();
  }

  /** Empty if the key is missing, damaged or from another database's store. */
  Optional<CipherKey> readKey(String id) throws IOException {
    if (!dataKeysById.containsKey(id)) {
      KeyObject current = current();
      (current.data().id().equals(id) ? Optional.of(current) : readCopy(KeyObject.PREFIX + id))
          .filter(keys -> Arrays.equals(keys.marker(), current.marker()))
          .ifPresent(keys -> dataKeysById.put(id, keys.data()));
    }
    return Optional.ofNullable(dataKeysById.get(id));
  }

  private Optional<KeyObject> readCopy(String name) throws IOException {
    Optional<byte[]> stored = store.get(name);
    return stored.isEmpty()
        ? Optional.empty()
        : KeyObject.decode(stored.get(), masters, store.location())
            .filter(keys -> keys.copyName().equals(name));
  }

  List<String> copyNames() throws IOException {
    return store.list(KeyObject.PREFIX).stream()
        .filter(name -> name.matches(KeyObject.PREFIX + "[0-9a-f]{16}"))
        .toList();
  }

  /** One message for each copy that fails its checksum, even if no object needs it now. */
  public List<String> damage() throws IOException {
    List<String> damage = new ArrayList<>();
    for (String name : copyNames()) {
      if (store.get(name).flatMap(copy -> Envelope.body(ObjectStore.MARKER, copy)).isEmpty()) {
        damage.add(damaged(name, "it holds a data key").getMessage());
      }
    }
    return damage;
  }

  /** The current keys come first. */
  private List<KeyObject> readAll() throws IOException {
    List<KeyObject> all = new ArrayList<>(List.of(current()));
    for (String name : copyNames()) {
      if (!name.equals(all.getFirst().copyName())) {
        all.add(
            readCopy(name)
                .orElseThrow(() ->
                    damaged(
                        name,
                        "restore it from a copy, or delete it to give up the objects that need it")));
      }
    }
    return all;
  }

  /** The IDs of the master keys that the store needs. Throws if one is not available. */
  public Set<String> masterIds() throws IOException {
    return new TreeSet<>(readAll().stream().map(keys -> keys.master().id()).toList());
  }

  /**
   * Encrypts all data keys with the first master key, and starts a data key that the former master
   * key has never protected. The marker changes last: if the former key is removed after an
   * interrupted rotation, the store fails when it is opened, and not in the middle of a restore.
   */
  public void rotate() throws IOException {
    CipherKey master = masters.first();
    List<KeyObject> all = readAll();
    KeyObject next =
        new KeyObject(master, CipherKey.random(), all.getFirst().names(), all.getFirst().marker());
    all.add(next);
    for (KeyObject keys : all) {
      store.put(keys.copyName(), keys.withMaster(master).encode());
    }
    store.put(ObjectStore.MARKER, next.encode());
  }

  private IOException damaged(String name, String remedy) {
    return new IOException("object %s/%s is damaged; %s".formatted(store.location(), name, remedy));
  }
}
