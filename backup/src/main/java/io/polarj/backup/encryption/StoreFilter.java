package io.polarj.backup.encryption;

import io.polarj.backup.store.ObjectStore;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Forwards the requests that do not depend on an object's content. */
@NullMarked
abstract class StoreFilter implements ObjectStore {
  final ObjectStore store;

  StoreFilter(ObjectStore store) {
    this.store = store;
  }

  @Override
  public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
    store.forEachKey(prefix, visitor);
  }

  @Override
  public void delete(String key) throws IOException {
    store.delete(key);
  }

  @Override
  public void removePartialWrites() throws IOException {
    store.removePartialWrites();
  }

  @Override
  public String location() {
    return store.location();
  }

  @Override
  public Optional<String> retriedError() {
    return store.retriedError();
  }

  @Override
  public void close() {
    store.close();
  }
}
