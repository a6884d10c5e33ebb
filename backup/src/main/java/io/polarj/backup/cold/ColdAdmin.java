package io.polarj.backup.cold;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.KnownStore;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.StoreIdentity;
import io.polarj.backup.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code polarj cold prune} and {@code forget} on one cluster. Not thread-safe. */
public final class ColdAdmin {
  private final ColdMember member;
  private final ColdUsers users;
  private final Function<String, ObjectStore> opener;

  public ColdAdmin(ColdMember member, Function<String, ObjectStore> opener) {
    this.member = member;
    this.users = new ColdUsers(member.target().objects());
    this.opener = opener;
  }

  /**
   * {@code standbys} follow this cluster. They refer to its objects even if they have never reached
   * the store.
   */
  public ColdPrune.Result prune(
      ColdPrune.Site site, List<String> configuredTargets, List<ColdUsers.Cluster> standbys)
      throws IOException {
    List<String> existing = new ArrayList<>();
    for (String location : configuredTargets) {
      try (ObjectStore store = opener.apply(location)) {
        if (member.known().find(location).isPresent() || new Repository(store).exists()) {
          existing.add(location);
        }
      }
    }
    member.join(existing);
    for (ColdUsers.Cluster standby : standbys) {
      users.registerIfAbsent(standby);
    }
    return new ColdPrune(users.objects(), member.cluster(), site, this::backups).run();
  }

  private List<DatabaseCopy> backups(List<String> targets) throws IOException {
    List<DatabaseCopy> copies = new ArrayList<>();
    for (String location : targets) {
      try (ObjectStore store = opener.apply(location)) {
        copies.addAll(backupsIn(store));
      } catch (IOException e) {
        throw new IOException(
            "nothing was deleted, because the backups in %s cannot be read (%s). If they are gone or there are none yet, run `polarj cold forget --target %1$s`"
                .formatted(location, e.getMessage()),
            e);
      }
    }
    return copies;
  }

  private List<DatabaseCopy> backupsIn(ObjectStore store) throws IOException {
    Inventory inventory = Inventory.ofRanges(new Repository(store));
    Optional<KnownStore> remembered = member.known().find(store.location());
    if (remembered.isPresent()) {
      new StoreIdentity(store).require(remembered.get());
    }
    if (!inventory.damageAndLosses().isEmpty()) {
      throw new IOException(inventory.damageAndLosses().getFirst());
    }
    return inventory.backups().stream()
        .map(backup ->
            new DatabaseCopy(
                "backup " + backup.id() + " in " + store.location(),
                backup.timelines(),
                backup.endLsn()))
        .toList();
  }

  /** This cluster takes over the other's backup targets. */
  public void forgetCluster(String id) throws IOException {
    if (id.equals(member.cluster().id())) {
      throw new IOException(id + " is this cluster; run the command on one that remains");
    }
    member.join(List.of());
    if (!id.matches("[0-9a-f]{16}") || !users.forgetCluster(id, member.cluster())) {
      throw new IOException(
          "the cold store has no cluster '" + id + "'; `polarj cold prune` shows the IDs");
    }
  }

  /** The cluster also forgets the target's identity. */
  public void forgetTarget(String location) throws IOException {
    member.join(List.of());
    List<String> targets = users.targets(member.cluster().id());
    if (!targets.contains(location)) {
      throw new IOException(
          "%s is not among this cluster's backup targets: %s".formatted(location, targets));
    }
    KnownStore store = member.remembered();
    member
        .known()
        .put(
            store.withRecordedTargets(
                store.recordedTargets().stream()
                    .filter(other -> !other.equals(location))
                    .toList()));
    member.known().remove(location);
    users.forgetTarget(member.cluster().id(), location);
  }
}
