package io.polarj.backup.cold;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Manifest;
import io.polarj.engine.lsm.cold.ColdObjects;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The part of {@code polarj backup list} about cold data. It lists each cold store, and reads no
 * object of it.
 */
public final class ColdListing {
  private ColdListing() {}

  /**
   * Describes the cold objects that the manifests name. Returns a message for each backup that has
   * lost some.
   */
  public static List<String> run(Inventory inventory, StoreAccess access, Consumer<String> output)
      throws IOException {
    Map<String, Optional<Set<String>>> stores = new HashMap<>();
    List<String> problems = new ArrayList<>();
    for (Manifest backup : inventory.backups()) {
      if (backup.cold() == null || backup.cold().count() == 0) {
        continue;
      }
      if (backup.cold().included()) {
        output.accept(
            "backup %s includes %d cold objects".formatted(backup.id(), backup.cold().count()));
        continue;
      }
      String location = access.coldLocation(inventory, backup).orElseThrow();
      output.accept(
          "backup %s needs %d cold objects in %s"
              .formatted(backup.id(), backup.cold().count(), location));
      Optional<Set<String>> stored =
          stores.computeIfAbsent(location, _ -> list(access, location, output));
      if (stored.isPresent()
          && !stored.get().containsAll(backup.coldObjects(inventory.repository()))) {
        problems.add(
            "%s has lost cold objects of backup %s; `polarj backup verify` names them"
                .formatted(location, backup.id()));
      }
    }
    return problems;
  }

  /** A host that only manages the backups may have no access to the cold store. */
  private static Optional<Set<String>> list(
      StoreAccess access, String location, Consumer<String> output) {
    try (ColdTarget store = access.openCold(location)) {
      return Optional.of(Set.copyOf(store.objects().list(ColdObjects.PREFIX)));
    } catch (IOException | RuntimeException e) {
      output.accept("warning: the cold store cannot be listed: " + e.getMessage());
      return Optional.empty();
    }
  }
}
