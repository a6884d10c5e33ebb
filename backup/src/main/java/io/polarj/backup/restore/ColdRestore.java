package io.polarj.backup.restore;

import io.polarj.backup.cold.ColdTarget;
import io.polarj.backup.cold.ColdUsers;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.KnownStore;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.StoreIdentity;
import io.polarj.backup.repository.Workers;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.instance.ColdReferences;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The last step of a restore: verifies the cold objects that the restored files refer to, and
 * uploads those that the backup includes. A <i>reservation</i> in the store keeps prunes from
 * deleting them, until the new cluster registers in its place.
 */
public final class ColdRestore {
  private static final int MAX_REPORTED = 20;

  /**
   * Where a restore finds and puts cold objects.
   *
   * @param newStore receives the objects that a backup includes, if no cold store is configured
   * @param allowMissing whether damaged or missing objects cause only a warning
   */
  public record Options(StoreAccess access, Optional<Path> newStore, boolean allowMissing) {}

  private final RestorePlan plan;
  private final KnownStores known;
  private final Options options;
  private final Consumer<String> output;

  ColdRestore(RestorePlan plan, KnownStores known, Options options, Consumer<String> output) {
    this.plan = plan;
    this.known = known;
    this.options = options;
    this.output = output;
  }

  /** Returns the location of the store that the database needs, if any. */
  Optional<String> run(Path data, ColdReferences references) throws IOException {
    Manifest.Cold source = plan.backup().cold();
    if (source != null && known.find(source.store()).isEmpty()) {
      known.put(KnownStore.of(source.store(), KnownStore.Role.COLD, source.storeId()));
    }
    Set<String> names = new TreeSet<>();
    references.collect(names);
    if (names.isEmpty()) {
      return Optional.empty();
    }
    Set<String> included = plan.backup().includedObjects(plan.repository());
    boolean selfContained = included.containsAll(names);
    Optional<String> location =
        options
            .access
            .coldTarget()
            .or(() -> options.newStore.filter(_ -> selfContained).map(Path::toString))
            .or(() -> options.access.coldLocation(plan.inventory(), plan.backup()));
    if (location.isEmpty()) {
      output.accept(
          "warning: the database needs %d cold objects, which were NOT checked, because the backup names no cold store. Set cold.target, and run `polarj check`"
              .formatted(names.size()));
      return location;
    }
    try (ColdTarget store = options.access.openCold(location.get())) {
      requireObjects(store, data, names, included);
    } catch (IOException | RuntimeException e) {
      if (!options.allowMissing) {
        throw new IOException(
            "cold rows cannot be restored; repair the cold store and run the command again, or accept unreadable cold tables with --allow-missing-cold\n  "
                + e.getMessage(),
            e);
      }
      output.accept("warning: " + e.getMessage());
    }
    return location.map(ObjectStore::locationOf);
  }

  private void requireObjects(ColdTarget store, Path data, Set<String> names, Set<String> included)
      throws IOException {
    boolean selfContained = included.containsAll(names);
    if (selfContained && !store.exists()) {
      output.accept("creating the cold store " + store.location());
      store.claim(true);
    }
    Optional<String> reservation =
        store.exists() ? reserve(store, data, selfContained) : Optional.empty();
    List<String> damage = repair(store, names, included);
    if (!damage.isEmpty()) {
      if (reservation.isPresent() && !options.allowMissing) {
        new ColdUsers(store.objects()).remove(reservation.get());
      }
      throw new IOException(String.join("\n  ", damage));
    }
  }

  /** Empty if the store is read-only. A repeated restore renews its earlier reservation. */
  private Optional<String> reserve(ColdTarget store, Path data, boolean selfContained)
      throws IOException {
    String description = "restored into " + data.toAbsolutePath() + " and not started yet";
    long id =
        known
            .find(store.location())
            .map(KnownStore::reservation)
            .filter(earlier -> !earlier.isEmpty())
            .map(HexFormat::fromHexDigitsToLong)
            .orElseGet(() -> new SecureRandom().nextLong());
    ColdUsers.Cluster reservation = ColdUsers.Cluster.of(id, description);
    String storeId = new StoreIdentity(store.objects()).read().orElse("");
    known.put(
        KnownStore.of(store.location(), KnownStore.Role.COLD, storeId)
            .withReservation(reservation.id()));
    ColdUsers users = new ColdUsers(store.objects());
    try {
      users.register(reservation);
      // A copy of a target, or an archive that release 0.3 did not record.
      if (!selfContained && !users.hasTarget(plan.repository().location())) {
        users.addTargets(reservation, List.of(plan.repository().location()));
      }
      return Optional.of(reservation.id());
    } catch (IOException e) {
      output.accept(
          "warning: keep the backup until the first start, because the cold objects cannot be reserved: "
              + e.getMessage());
      return Optional.empty();
    }
  }

  /** Uploads the included objects that the store lacks, and describes the remaining damage. */
  private List<String> repair(ColdTarget store, Set<String> names, Set<String> included)
      throws IOException {
    Map<String, String> damage = store.damage(names, output, _ -> {});
    if (store.exists()) {
      List<String> uploads = damage.keySet().stream().filter(included::contains).toList();
      try (Step step = Step.ofObjects("restoring cold objects", uploads.size(), output)) {
        Workers.forEach(
            uploads,
            name -> {
              store.objects().put(name, plan.repository().readBlock(Manifest.blockOf(name)));
              step.advance(1);
            });
      }
      uploads.forEach(damage::remove);
    }
    if (damage.isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            Stream.of(
                "%d of %d cold objects are damaged or missing"
                    .formatted(damage.size(), names.size())),
            damage.values().stream().distinct().limit(MAX_REPORTED))
        .toList();
  }
}
