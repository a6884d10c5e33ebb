package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.Catalog;
import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Reach;
import io.polarj.backup.archive.SegmentMerger;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.encryption.EncryptedStore;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.ColdRestore;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/**
 * A seeded sequence of backups, prunes and restores on engines whose stores fail: a mount
 * disappears or a command is killed at any request. An action may fail only under a fault. In the
 * end, everything that the targets offer must restore to the rows of its time, and every cluster
 * must have its rows. {@link IncompleteCopies} of the targets must not pass for complete ones.
 *
 * <p>The operator histories of the verify module cover the commands, volumes, branches and
 * standbys.
 */
final class StoreFaultHistory implements AutoCloseable {
  private static final int STEPS = 30;
  private static final int MAX_CLUSTERS = 3;
  private static final int INCOMPLETE_COPIES = 6;

  private interface Action {
    void run() throws IOException;
  }

  private interface Operation {
    void run(LocalCluster cluster) throws IOException;
  }

  /** A restore whose cluster has not started yet. */
  private record Restored(
      RestoredFiles files, String target, Manifest backup, ModelTables tables) {}

  private final Random random;
  private final Mounts mounts;
  private final RestoreOracle oracle;
  private final Map<String, Integer> counts;
  private final List<Operation> operations = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final List<LocalCluster> clusters = new ArrayList<>();
  private final List<Restored> restored = new ArrayList<>();
  private final List<String> lostClusters = new ArrayList<>();

  /** Their backups need not restore any more, but must not pretend to. */
  private final Set<String> forgottenTargets = new HashSet<>();

  /** A cluster cannot tell a missing mount from a new target until it has used that target. */
  private final Set<Map.Entry<LocalCluster, String>> used = new HashSet<>();

  /** A failed command may have left objects there that neither the catalog nor a record names. */
  private final Set<String> interruptedTargets = new HashSet<>();

  private final Set<ClusterRecord> records = new HashSet<>();
  private final Map<String, TargetFiles> olderCopies = new HashMap<>();
  private final List<Path> strayFiles = new ArrayList<>();
  private final boolean encrypted;
  private FormatLevel level;
  private long nextId = 2;

  /** {@code counts} receives the number of times that each action succeeded. */
  StoreFaultHistory(Path root, long seed, Map<String, Integer> counts) throws IOException {
    random = new Random(new SplittableRandom(seed).nextLong());
    mounts = new Mounts(root);
    oracle = new RestoreOracle(mounts, random.nextLong());
    this.counts = counts;
    encrypted = seed % 3 == 0;
    weigh(10, this::statement);
    weigh(3, this::backUp);
    weigh(4, this::archive);
    weigh(2, this::checkpoint);
    weigh(3, this::pruneCold);
    weigh(3, _ -> pruneColdEverywhere());
    weigh(2, _ -> pruneBackups(any(mounts.targets)));
    weigh(2, _ -> changeMounts());
    weigh(2, this::kill);

    weigh(3, _ -> restore());
    weigh(3, this::loseOrForget);
    weigh(2, _ -> addStrayFile(any(mounts.targets)));
    weigh(1, _ -> rotateKey(any(mounts.targets)));
  }

  /** Each history has a mix of its own, and leaves some operations out. */
  private void weigh(int weight, Operation operation) {
    operations.addAll(
        Collections.nCopies(weight * random.nextInt(weight > 2 ? 1 : 0, 3), operation));
  }

  void run() throws IOException {
    level = random.nextInt(4) == 0 ? FormatLevel.V0_3 : FormatLevel.NEWEST;
    if (encrypted) {
      level = FormatLevel.NEWEST;
      mounts.useKeys("5a".repeat(32));
    }
    clusters.add(LocalCluster.create(mounts, level, anyArchive()));
    clusters.getFirst().register();
    statement(clusters.getFirst());
    if (random.nextBoolean()) {
      // Later, other clusters protect most objects, which hides an unprotected backup.
      backUp(clusters.getFirst());
    }
    for (int step = 0; step < STEPS; step++) {
      any(operations).run(any(clusters));
    }
    mounts.mountAll();
    pruneColdEverywhere();
    for (String target : mounts.targets) {
      checkOffers(target);
    }
    for (String target : mounts.targets) {
      checkIncompleteCopies(target);
    }
    assertThat(strayFiles).allMatch(Files::exists, "left alone");
    while (!restored.isEmpty()) {
      startRestored();
    }
    clusters.forEach(this::checkRows);
  }

  private void statement(LocalCluster cluster) throws IOException {

    String table = random.nextInt(4) == 0 ? "u" : "t";
    List<Long> ids = random.longs(3, 0, 1L << 40).boxed().toList();
    boolean fresh = !cluster.tables.rows().containsKey(table);
    if (fresh) {
      sql("create table", cluster, (tables, engine) -> tables.create(engine, table));
    }
    if (fresh || random.nextBoolean()) {
      sql("insert", cluster, (tables, engine) -> tables.insert(engine, table, ids));
    }
    switch (random.nextInt(fresh ? 4 : 9)) {
      case 0, 1, 2 ->
          sql("move to cold", cluster, (tables, engine) -> tables.move(engine, table, true));
      case 3 -> sql("move to warm", cluster, (tables, engine) -> tables.move(engine, table, false));
      case 4, 5 ->
          sql("alter index", cluster, (tables, engine) -> tables.addOrDropIndex(engine, table));
      case 6, 7 -> sql("compact", cluster, ModelTables::compact);
      default -> sql("drop table", cluster, (tables, engine) -> tables.drop(engine, table));
    }
  }

  private void sql(
      String name,
      LocalCluster cluster,
      BiFunction<ModelTables, PrimaryEngine, ModelTables> statement)
      throws IOException {
    attempt(
        name,
        cluster.name,
        mounts.isMissing(mounts.cold),
        () -> oracle.mark(cluster.run(statement), cluster.tables));
  }

  private void backUp(LocalCluster cluster) throws IOException {
    String target =
        cluster.archiveTarget().filter(_ -> random.nextBoolean()).orElse(any(mounts.targets));
    boolean includeCold = level.atLeast(FormatLevel.V0_4) && random.nextInt(4) == 0;
    backUp(cluster, target, includeCold);
    if (random.nextInt(3) == 0) {
      for (int i = random.nextInt(4); i > 0; i--) {
        any(List.<Operation>of(this::statement, this::checkpoint, this::archive)).run(cluster);
      }
      backUp(cluster, target, includeCold);
    }
    if (random.nextInt(3) == 0) {
      pruneBackups(target);
    }
    if (random.nextBoolean()) {
      releaseColdObjects(cluster);
    }
  }

  private void backUp(LocalCluster cluster, String target, boolean includeCold) throws IOException {
    write(
        includeCold ? "backup with cold objects" : "backup",
        cluster,
        target,
        () -> {
          cluster.backUp(target, includeCold);
          if (cluster.backupOutput.stream().anyMatch(line -> line.contains("unchanged"))) {
            counts.merge("backup of changed extents", 1, Integer::sum);
          }
        });
  }

  private void checkpoint(LocalCluster cluster) throws IOException {
    attempt("checkpoint", cluster.name, false, cluster::checkpoint);
  }

  /** Stands for the background merges of all primaries. */
  private void mergeEverywhere() throws IOException {
    for (String target : mounts.targets) {
      mounts.ifMounted(
          target,
          repository -> {
            for (TimelineHead head : new Inventory(repository).archives()) {
              new SegmentMerger(repository, Integer.MAX_VALUE).run(head.timelines());
            }
          });
    }
  }

  /** Leaves the cluster's cold objects to whatever else refers to them. */
  private void releaseColdObjects(LocalCluster cluster) throws IOException {
    for (String table : new TreeSet<>(cluster.tables.rows().keySet())) {
      sql("drop table", cluster, (tables, engine) -> tables.drop(engine, table));
    }
    archive(cluster); // A prune refuses while the configured archive is empty.
    pruneColdEverywhere();
    statement(cluster);
  }

  private void archive(LocalCluster cluster) throws IOException {
    if (cluster.archiveTarget().isPresent()) {
      write("archive", cluster, cluster.archiveTarget().get(), cluster::archive);
      if (random.nextInt(3) == 0) {
        command(
            "merge",
            cluster.name,
            false,
            () -> counts.merge("merged segments", cluster.mergeSegments(), Integer::sum));
      }
    }
  }

  private void write(String name, LocalCluster cluster, String target, Action action)
      throws IOException {
    String detail = cluster.name + " " + target;
    records.add(cluster.clusterRecord);
    Action write = noteInterruption(target, action);
    if (used.contains(Map.entry(cluster, target))) {
      command(name, detail, false, write);
    } else if (!mounts.isMissing(target) && firstWrite(name, detail, write)) {
      used.add(Map.entry(cluster, target));
    }
    if (inventory(target).isPresent() && random.nextInt(3) == 0) {
      olderCopies.put(target, TargetFiles.read(Path.of(target)));
    }
    RestoreOracle.endMillisecond();
  }

  private Action noteInterruption(String target, Action action) {
    return () -> {
      try {
        action.run();
      } catch (IOException e) {
        interruptedTargets.add(target);
        throw e;
      }
    };
  }

  private void addStrayFile(String target) throws IOException {
    if (!mounts.isMissing(target)) {
      attempt(
          "stray file",
          target,
          false,
          () -> strayFiles.add(TargetFiles.addStray(Path.of(target), random)));
    }
  }

  /** Afterwards, older objects depend on a file in keys/. */
  private void rotateKey(String target) throws IOException {
    if (inventory(target).isPresent() && mounts.open(target) instanceof EncryptedStore store) {
      attempt("rotate key", target, false, store.keys()::rotate);
      new Catalog(mounts.repository(target)).update(); // As the next backup would.
    }
  }

  /** The cold store is often missing when it should record a target. A failed write is repeated. */
  private boolean firstWrite(String name, String detail, Action action) throws IOException {
    if (!mounts.anyMissing() && random.nextBoolean()) {
      mounts.unmount(mounts.cold);
      boolean succeeded = attempt(name, detail + ", without the cold store", true, action);
      mounts.mountAll();
      if (succeeded) {
        return true;
      }
    }
    return attempt(name, detail, mounts.anyMissing(), action);
  }

  private void pruneColdEverywhere() throws IOException {
    for (LocalCluster cluster : clusters) {
      pruneCold(cluster);
    }
  }

  private void pruneCold(LocalCluster cluster) throws IOException {
    boolean unusedTarget =
        mounts.targets.stream()
            .anyMatch(target -> Files.notExists(Path.of(target, ObjectStore.MARKER)));
    command(
        "cold prune",
        cluster.name,
        unusedTarget,
        () -> counts.merge("deleted cold objects", cluster.pruneCold(), Integer::sum));
  }

  /** Verifies first, because the prune would remove the evidence of an earlier fault. */
  private void pruneBackups(String target) throws IOException {
    Optional<Inventory> inventory = inventory(target);
    if (inventory.isPresent() && !mounts.anyMissing() && !forgottenTargets.contains(target)) {
      assertThat(oracle.damage(inventory.get())).isEmpty();
    }
    Retention retention = new Retention(random.nextInt(4) == 0 ? 2 : 1, System.currentTimeMillis());
    boolean verify = random.nextBoolean();
    command(
        "backup prune",
        target,
        inventory.isEmpty() || forgottenTargets.contains(target),
        noteInterruption(
            target,
            () -> retention.prune(mounts.repository(target), mounts.access(), false, verify)));
  }

  private void changeMounts() throws IOException {
    if (mounts.anyMissing()) {
      attempt("mount", "", false, mounts::mountAll);
    } else {
      String location = anyStore();
      attempt("unmount", location, false, () -> mounts.unmount(location));
    }
  }

  private void kill(LocalCluster cluster) throws IOException {
    Optional<String> archive = random.nextInt(3) == 0 ? anyArchive() : cluster.archiveTarget();
    attempt("kill", cluster.name + " " + archive, false, () -> cluster.restart(archive));
    register(cluster);
  }

  private void register(LocalCluster cluster) throws IOException {
    attempt("register", cluster.name, mounts.isMissing(mounts.cold), cluster::register);
  }

  private void restore() throws IOException {
    if (mounts.isMissing(mounts.cold) || clusters.size() >= MAX_CLUSTERS) {
      return;
    }
    if (!restored.isEmpty()) {
      startRestored();
      return;
    }
    String target = any(mounts.targets);
    Optional<Inventory> inventory = inventory(target);
    if (inventory.isPresent() && !forgottenTargets.contains(target)) {
      RestoreOracle.Offer offer =
          any(
              oracle.offers(inventory.get()).stream()
                  .filter(each -> each.allowed().size() == 1)
                  .toList());
      RestoredFiles files = new RestoredFiles(Files.createTempDirectory(mounts.root, "restored"));
      ColdRestore.Options cold = new ColdRestore.Options(mounts.access(), Optional.empty(), false);
      if (random.nextBoolean()) {
        attempt(
            "restore",
            offer.description(),
            false,
            () -> files.restore(offer.plan(), cold, _ -> {}));
      } else {
        attempt(
            "direct restore",
            offer.description(),
            false,
            () -> files.prepareDirect(offer.plan(), cold, _ -> {}));
      }
      files.finish();
      oracle.markFork(offer);
      restored.add(new Restored(files, target, offer.plan().backup(), offer.allowed().getFirst()));
      if (random.nextBoolean()) {
        startRestored();
      }
    }
  }

  private void startRestored() throws IOException {
    Restored next = restored.removeFirst();
    SnapshotVolume volume = new SnapshotVolume(mounts.root);
    if (!load(next, volume)) {
      volume.close();
      return;
    }
    Optional<String> archive = anyArchive();
    attempt(
        "start restored",
        archive,
        false,
        () -> clusters.add(LocalCluster.of(mounts, nextId++, volume, archive)));
    LocalCluster cluster = clusters.getLast();
    oracle.mark(cluster.run((_, _) -> next.tables), next.tables);
    used.add(Map.entry(cluster, next.target));
    register(cluster);
    checkRows(cluster);
  }

  /** Repeats a load that a fault has interrupted. Returns false if its backup has been pruned. */
  private boolean load(Restored next, SnapshotVolume volume) throws IOException {
    Action load = () -> LocalCluster.load(mounts, next.files, volume.files());
    command("load restored", next.backup.id(), next.files.direct(), load);
    if (!next.files.ready()) {
      return true;
    }
    mounts.mountAll();
    boolean pruned = !inventory(next.target).orElseThrow().backups().contains(next.backup);
    return attempt("resume load", next.backup.id(), pruned, load);
  }

  private void loseOrForget(LocalCluster cluster) throws IOException {
    if (!lostClusters.isEmpty()) {
      for (LocalCluster other : clusters) {
        register(other);
      }
      String id = lostClusters.removeFirst();
      // The lost cluster may never have reached the store.
      command(
          "forget cluster",
          id + " on " + cluster.name,
          true,
          () -> cluster.admin().forgetCluster(id));
    } else if (clusters.size() > 1 && random.nextInt(4) != 0) {
      clusters.remove(cluster);

      lostClusters.add(cluster.name.id());
      attempt("lose cluster", cluster.name, false, cluster::close);
      if (random.nextBoolean()) {
        loseOrForget(any(clusters));
      }
    } else if (random.nextInt(3) == 0 && !mounts.isMissing(mounts.cold)) {
      String target = any(mounts.targets);
      if (attempt(
          "forget target",
          target + " on " + cluster.name,
          true,
          () -> cluster.admin().forgetTarget(target))) {
        forgottenTargets.add(target);
        used.removeIf(entry -> entry.getKey() == cluster && entry.getValue().equals(target));
        if (cluster.archiveTarget().equals(Optional.of(target))) {
          cluster.restart(Optional.empty());
        }
      }
    }
  }

  /**
   * One command in five is killed, or loses a store for a few of its requests. One in ten meets a
   * merge of segments.
   */
  private void command(String name, Object detail, boolean mayFail, Action action)
      throws IOException {
    int kind = random.nextInt(10);
    int first = random.nextInt(random.nextBoolean() ? 20 : 60);
    int last = first + random.nextInt(1, 4);
    String store = anyStore();
    AtomicInteger requests = new AtomicInteger();
    String fault = "";
    if (kind == 0) {
      fault = ", killed at request " + first;
      mounts.fault =
          () -> {
            if (requests.getAndIncrement() >= first) {
              throw new IOException("killed");
            }
          };
    } else if (kind == 1) {
      fault = ", without %s from request %d to %d".formatted(store, first, last);
      mounts.fault =
          () -> {
            int request = requests.getAndIncrement();
            if (request == first) {
              mounts.unmount(store);
            } else if (request == last) {
              mounts.mountAll();
            }
          };
    } else if (kind == 2) {
      fault = ", with a merge at request " + first;
      mounts.fault =
          () -> {
            if (requests.getAndIncrement() == first) {
              mergeEverywhere();
            }
          };
    }
    attempt(name, detail + fault, mayFail || kind < 2 || mounts.anyMissing(), action);
    mounts.endFault();
    if (kind == 1) {
      mounts.mountAll();
    }
  }

  /** Returns whether the action succeeded. */
  private boolean attempt(String name, Object detail, boolean mayFail, Action action)
      throws IOException {
    log.add(name + " " + detail);
    try {
      action.run();
      counts.merge(name, 1, Integer::sum);
      return true;
    } catch (IOException | EngineException.ColdStoreFailure e) {
      if (!mayFail) {
        throw e;
      }
      log.add("  failed: " + e.getMessage());
      return false;
    }
  }

  private void checkOffers(String target) throws IOException {
    Optional<Inventory> inventory = inventory(target);
    if (inventory.isEmpty()) {
      return;
    }
    if (random.nextBoolean()) {
      attempt("merge after listing", target, false, this::mergeEverywhere);
    }
    List<String> damage = oracle.damage(inventory.get());
    if (!forgottenTargets.contains(target)) {
      assertThat(damage).isEmpty();
    }
    List<Map.Entry<RestoreOracle.Offer, Path>> needs = new ArrayList<>();
    for (RestoreOracle.Offer offer : oracle.offers(inventory.get())) {
      log.add("check " + offer.description() + " in " + target);
      Optional<List<Path>> objects = oracle.checkUnlessDamaged(offer, damage);
      counts.merge(objects.isPresent() ? "checked restores" : "refused restores", 1, Integer::sum);
      objects.orElse(List.of()).forEach(object -> needs.add(Map.entry(offer, object)));
    }
    if (!needs.isEmpty()) {
      Map.Entry<RestoreOracle.Offer, Path> need = any(needs);
      attempt(
          "damage cold object",
          need.getValue() + " of " + need.getKey().description(),
          false,
          () -> oracle.checkWithDamage(inventory.get(), need.getKey(), need.getValue()));
    }
  }

  private void checkIncompleteCopies(String target) throws IOException {
    if (inventory(target).isEmpty() || forgottenTargets.contains(target)) {
      return;
    }
    Repository repository = mounts.repository(target);
    for (ClusterRecord record : records) {
      assertThat(Reach.read(repository, record, log::add).shortfalls()).isEmpty();
    }
    if (interruptedTargets.contains(target)) {
      new Catalog(repository).update();
    }
    log.add("copy " + target);
    IncompleteCopies copies =
        new IncompleteCopies(
            mounts, oracle, random, target, log::add, name -> counts.merge(name, 1, Integer::sum));
    for (int i = 0; i < INCOMPLETE_COPIES; i++) {
      copies.checkOne();
    }
    if (olderCopies.containsKey(target) && !interruptedTargets.contains(target)) {
      copies.checkUpdateOf(olderCopies.get(target), List.copyOf(records));
    }
  }

  /** Caches could hide a deleted object. */
  private void checkRows(LocalCluster cluster) {

    assertThat(cluster.engine().diagnostics().coldUse().objects())
        .as("%s", cluster.name)
        .allMatch(name -> Files.exists(Path.of(mounts.cold, name)), "stored");
    assertThat(ModelTables.read(cluster.engine())).as("%s", cluster.name).isEqualTo(cluster.tables);
  }

  /** Empty unless the target is mounted and has a backup. */
  private Optional<Inventory> inventory(String target) throws IOException {
    Repository repository = mounts.repository(target);
    return repository.exists()
        ? Optional.of(new Inventory(repository)).filter(inventory -> !inventory.backups().isEmpty())
        : Optional.empty();
  }

  private Optional<String> anyArchive() {
    return Optional.of(any(mounts.targets)).filter(_ -> random.nextInt(4) != 0);
  }

  private String anyStore() {
    return random.nextBoolean() ? mounts.cold : any(mounts.targets);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public String toString() {
    return String.join("\n", log).replace(mounts.root + "/", "");
  }

  @Override
  public void close() throws IOException {
    for (LocalCluster cluster : clusters) {
      cluster.close();
    }
  }
}
