package io.polarj.backup.encryption;

import io.polarj.backup.store.ObjectStore;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A store that is opened without a key. If it is encrypted, reads report the missing key instead of
 * damage. That also stops writers, which all read the marker or the identity first.
 */
@NullMarked
final class PlainStore extends StoreFilter {
  private final String remedy;

  PlainStore(ObjectStore store, String remedy) {
    super(store);
    this.remedy = remedy;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    store.put(name, content);
  }

  /** The marker decides, because a plain cold object may begin with any bytes. */
  @Override
  public Optional<byte[]> get(String name) throws IOException {
    Optional<byte[]> object = store.get(name);
    if (object
            .filter(bytes -> KeyObject.hasMagic(bytes) || CipherKey.idOf(bytes).isPresent())
            .isPresent()
        && store.get(MARKER).filter(KeyObject::hasMagic).isPresent()) {
      throw new IOException(location() + " is encrypted; " + remedy);
    }
    return object;
  }
}
