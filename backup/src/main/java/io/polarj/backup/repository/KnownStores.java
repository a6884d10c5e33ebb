package io.polarj.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The external stores that a cluster has used. They are kept on its volume, where every future
 * writer finds them.
 */
public interface KnownStores {
  List<KnownStore> all() throws IOException;

  /** Adds or replaces the entry of a location, durably. */
  void put(KnownStore store) throws IOException;

  void remove(String location) throws IOException;

  /** A writable volume must have one instance at a time. It is thread-safe. */
  static KnownStores on(FileSystem volume) {
    return new KnownStoresFile(volume);
  }

  default Optional<KnownStore> find(String location) throws IOException {
    List<KnownStore> all = all();
    KnownStore hashed =
        KnownStore.of(
            Repository.hash(location.getBytes(UTF_8)), KnownStore.Role.HASHED_ARCHIVE, "");
    return all.stream()
        .filter(store -> store.location().equals(location))
        .findFirst()
        .or(() ->
            all.contains(hashed)
                ? Optional.of(KnownStore.of(location, KnownStore.Role.TARGET, ""))
                : Optional.empty());
  }
}
