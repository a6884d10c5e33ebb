package io.polarj.backup.encryption;

import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.store.ObjectStore;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Encrypts every object of another store, and authenticates it together with its name. Writing the
 * marker creates the store's keys. Thread-safe.
 */
@NullMarked
public final class EncryptedStore extends StoreFilter {
  private final StoreKeys keys;

  public EncryptedStore(ObjectStore store, MasterKeys masters) {
    super(store);
    keys = new StoreKeys(store, masters);
  }

  public StoreKeys keys() {
    return keys;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    if (name.equals(MARKER)) {
      keys.create(content);
    } else {
      store.put(name, keys.writeKey().encrypt(name, content));
    }
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    if (name.equals(MARKER)) {
      return keys.readMarker().map(KeyObject::marker);
    }
    Optional<byte[]> object = store.get(name);
    return object.isEmpty() ? object : Optional.of(decrypt(name, object.get()));
  }

  private byte[] decrypt(String name, byte[] object) throws IOException {
    Optional<String> id = CipherKey.idOf(object);
    if (id.isEmpty()) {
      var _ = keys.readMarker(); // Throws if the whole store is plain.
      throw damaged(name, "it is truncated or not encrypted");
    }
    return keys.readKey(id.get())
        .orElseThrow(() ->
            damaged(
                name, "it needs " + KeyObject.PREFIX + id.get() + ", which is missing or invalid"))
        .decrypt(name, object)
        .orElseThrow(() -> damaged(name, "it was altered, truncated or renamed"));
  }

  private DamagedObjectException damaged(String name, String reason) {
    return new DamagedObjectException(location(), name, "is damaged: " + reason);
  }

  @Override
  public boolean encrypts() {
    return true;
  }

  @Override
  public List<String> keyObjects() throws IOException {
    return keys.copyNames();
  }

  @Override
  public String concealHash(String hash) throws IOException {
    return HexFormat.of().formatHex(keys.nameKey().derive(HexFormat.of().parseHex(hash)));
  }
}
