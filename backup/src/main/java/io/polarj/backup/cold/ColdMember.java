package io.polarj.backup.cold;

import io.polarj.backup.encryption.Encryption;
import io.polarj.backup.repository.KnownStore;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.StoreIdentity;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.EngineInfo;
import io.polarj.engine.lsm.cold.ColdStore;
import io.polarj.engine.schema.TableStorage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One cluster's use of its cold store. The cluster writes only to the store that it remembers, and
 * only after it has recorded itself and its backup targets there. Thread-safe.
 */
public final class ColdMember implements ColdStore {
  private final ColdTarget target;
  private final ColdUsers users;
  private final ColdUsers.Cluster cluster;
  private final KnownStores known;

  /** Null until the term has begun. */
  private volatile Term term;

  /** Null until this term has registered. */
  private volatile KnownStore registered;

  /** What the writer of a volume knows when its term begins. */
  private record Term(
      boolean branch,
      boolean storeExists,
      List<String> configuredTargets,
      Optional<EngineInfo> primary) {}

  public ColdMember(ColdTarget target, ColdUsers.Cluster cluster, KnownStores known) {
    this.target = target;
    this.users = new ColdUsers(target.objects());
    this.cluster = cluster;
    this.known = known;
  }

  /** A database with cold tables has a store, even if a release that remembered none created it. */
  public void beginAsPrimary(EngineInfo engine, List<String> configuredTargets) {
    Catalog catalog = engine.catalog();
    boolean hasColdTables =
        catalog.schemas().stream()
            .flatMap(schema -> catalog.tables(schema).stream())
            .anyMatch(TableStorage::anyCold);
    term = new Term(false, hasColdTables, configuredTargets, Optional.of(engine));
  }

  /** A standby shares the store of its source. */
  public void beginAsStandby() {
    term = new Term(false, true, List.of(), Optional.empty());
  }

  /**
   * A branch writes in the name of its cluster. Its snapshot is older than all that it uploads,
   * which protects those objects.
   */
  public void beginAsBranch() {
    term = new Term(true, true, List.of(), Optional.empty());
  }

  /** Registers once in each term, and then verifies that the store is still in place. */
  @Override
  public void prepare() throws IOException {
    if (registered == null) {
      register();
    }
    new StoreIdentity(target.objects()).require(registered);
  }

  private synchronized void register() throws IOException {
    if (registered != null) {
      return;
    }
    if (term == null) {
      throw new IOException("this node is still starting");
    }
    if (term.primary.isPresent()) {
      Encryption.requireLevel(target.objects(), term.primary.get().formatLevel());
    }
    if (term.storeExists && known.find(target.location()).isEmpty()) {
      known.put(KnownStore.of(target.location(), KnownStore.Role.COLD, ""));
    }
    KnownStore store = claim(false, target::claim);
    if (term.branch) {
      users.registerIfAbsent(cluster);
    } else {
      users.register(cluster);
      recordTargets(store, term.configuredTargets);
    }
    registered = store;
  }

  /** The second check notices a store that was replaced during the upload. */
  @Override
  public void put(String name, byte[] content) throws IOException {
    prepare();
    target.objects().put(name, content);
    prepare();
  }

  @Override
  public byte[] get(String name) throws IOException {
    return target.get(name);
  }

  /** {@code polarj cold init}: accepts a store that was emptied or replaced on purpose. */
  public void init() throws IOException {
    recordTargets(claim(true, target::claim), List.of());
  }

  /**
   * For a command: requires the store, and records the remembered backup targets and these in it.
   */
  public void join(List<String> moreTargets) throws IOException {
    recordTargets(claim(false, _ -> target.claim(false)), moreTargets);
  }

  private KnownStore claim(boolean init, StoreIdentity.Marker marker) throws IOException {
    return new StoreIdentity(target.objects()).claim(known, KnownStore.Role.COLD, init, marker);
  }

  private void recordTargets(KnownStore store, List<String> moreTargets) throws IOException {
    users.registerIfAbsent(cluster);
    if (!store.reservation().isEmpty()) {
      users.forgetCluster(store.reservation(), cluster);
    }
    List<String> targets =
        Stream.of(
                store.recordedTargets().stream(),
                moreTargets.stream(),
                known.all().stream()
                    .filter(other -> other.role() == KnownStore.Role.TARGET)
                    .map(KnownStore::location))
            .flatMap(locations -> locations)
            .distinct()
            .toList();
    users.addTargets(cluster, targets);
    KnownStore updated = store.withReservation("").withRecordedTargets(targets);
    if (!updated.equals(store)) {
      known.put(updated);
    }
  }

  /** What the cluster remembers of the store. It needs no access to the store. */
  public KnownStore remembered() throws IOException {
    return known
        .find(target.location())
        .orElse(KnownStore.of(target.location(), KnownStore.Role.COLD, ""));
  }

  public ColdTarget target() {
    return target;
  }

  public ColdUsers.Cluster cluster() {
    return cluster;
  }

  KnownStores known() {
    return known;
  }

  @Override
  public void close() {
    target.close();
  }
}
