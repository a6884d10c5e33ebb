package io.polarj.backup.cold;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.store.ObjectStore;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How a command reaches the stores that manifests and cold stores name.
 *
 * @param coldTarget the configured cold store, which overrides the one that a backup names
 * @param opener opens a location without accessing it
 */
public record StoreAccess(Optional<String> coldTarget, Function<String, ObjectStore> opener) {
  /**
   * Where the cold objects of a backup and of the redo after it are. Manifests of release 0.3 name
   * no store, but a later one may.
   */
  public Optional<String> coldLocation(Inventory inventory, Manifest backup) {
    return coldTarget.or(() ->
        Stream.concat(Stream.of(backup), inventory.backups().reversed().stream())
            .map(Manifest::cold)
            .filter(Objects::nonNull)
            .map(Manifest.Cold::store)
            .findFirst());
  }

  public ColdTarget openCold(String location) {
    return new ColdTarget(opener.apply(location));
  }
}
