package io.polarj.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.RedoArchive;
import io.polarj.backup.cold.ColdListing;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.KnownStore;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.ColdRestore;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePoint;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.backup.store.MissingTargetException;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.replay.ControlFile;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Backups of cold tables, and the identities of the stores. */
@Tag("heavy")
class ColdBackupTest {
  private Mounts mounts;
  private String target;
  @AutoClose private LocalCluster cluster;

  @BeforeEach
  void create(@TempDir(factory = Mounts.InMemory.class) Path root) throws IOException {
    mounts = new Mounts(root);
    target = mounts.targets.getFirst();
    cluster = LocalCluster.create(mounts, FormatLevel.V0_3, Optional.empty());
    cluster.run(
        (tables, engine) -> tables.create(engine, "t").insert(engine, "t", List.of(1L, 2L)));
  }

  @ParameterizedTest
  @EnumSource(names = {"V0_3", "V0_4"})
  void verifyRestoreAndPruneNameADamagedOrMissingObject(FormatLevel level) throws IOException {
    cluster.engine().raiseFormatLevel(level);
    cluster.backUp(target, false);
    move(true);
    Manifest backup = cluster.backUp(target, false);
    assertThat(backup.coldObjects(repository()))
        .isEqualTo(level == FormatLevel.V0_4 ? Set.copyOf(objects()) : Set.of());
    assertThat(new String(repository().read(backup.key()), UTF_8).contains("cold"))
        .isEqualTo(level == FormatLevel.V0_4);
    assertThat(repository().store().get(backup.key()).orElseThrow()[3])
        .isEqualTo((byte) (level == FormatLevel.V0_4 ? 2 : 1));
    assertThat(new ObjectMapper().readTree(repository().readBlock(backup.contents())).fieldNames())
        .toIterable()
        .containsExactly(level == FormatLevel.V0_4 ? "regions" : "extents", "redo");
    assertThat(findings()).isEmpty();

    String name = objects().getFirst();
    Path file = Path.of(mounts.cold, name);
    byte[] content = Files.readAllBytes(file);
    content[0] ^= 1;
    Files.write(file, content);
    assertRefused(backup.endLsn(), name + " is damaged");
    Files.delete(file);
    assertRefused(backup.endLsn(), name + " is missing");
    assertThat(ColdListing.run(inventory(), mounts.access(), _ -> {}))
        .hasSize(level == FormatLevel.V0_4 ? 1 : 0);
    assertThatThrownBy(() ->
            new Retention(1, System.currentTimeMillis())
                .prune(repository(), mounts.access(), false, true))
        .hasMessageContainingAll(name, "nothing was pruned");
    assertThat(restore(backup.endLsn(), mounts.access(), true))
        .anyMatch(line -> line.startsWith("warning") && line.contains(name));
    mounts.unmount(mounts.cold);
    assertRefused(backup.endLsn(), "its mount");
  }

  @Test
  void aLaterBackupOfALaggingStandbyDoesNotReplaceThePrimarysAsTheBase() throws IOException {
    try (LocalCluster standby = cluster.createStandby(2)) {
      cluster.run((tables, engine) -> tables.insert(engine, "t", List.of(3L)));
      Manifest ahead = cluster.backUp(target, false);
      RestoreOracle.endMillisecond();
      assertThat(standby.backUp(target, false).endLsn()).isLessThan(ahead.endLsn());
      RestorePlan latest =
          RestorePlan.of(
              inventory(), new RestorePoint.Latest(), Optional.empty(), Optional.empty());
      assertThat(latest.backup().id()).isEqualTo(ahead.id());
      assertThat(inventory().problems()).isEmpty();
    }
  }

  @Test
  void onlyThePointsThatNeedALostObjectAreRefused() throws IOException {
    cluster.restart(Optional.of(target));
    cluster.backUp(target, false);
    long cold = move(true);
    List<String> first = objects();
    long compacted =
        cluster
            .run((tables, engine) -> tables.insert(engine, "t", List.of(3L)).compact(engine))
            .lsn();
    long warm = move(false);
    cluster.archive();
    String name =
        objects().stream().filter(object -> !first.contains(object)).findFirst().orElseThrow();
    Files.delete(Path.of(mounts.cold, name));
    assertRefused(compacted, name);
    restore(cold, mounts.access(), false);
    restore(warm, mounts.access(), false);
    Files.delete(Path.of(mounts.cold, first.getFirst()));
    assertRefused(cold, first.getFirst());
  }

  /** Long keys make the LSM manifest span several pages. */
  @Test
  void theObjectsOfALargeTreeAreFoundInPagesAndInRedo() throws IOException {
    try (LocalDatabase large = new LocalDatabase(mounts.root.resolve("large"))) {
      large.useColdStore(mounts.cold);
      large.insert(0, 2500);
      ModelTables.EMPTY.move(large.engine(), "t", true);
      large
          .engine()
          .createIndex(
              "s",
              "t",
              new IndexDef(0, "noise", false, false, List.of(new IndexColumn(1, 900))),
              60);
      assertThat(large.backUp(repository()).coldObjects(repository()))
          .hasSizeGreaterThan(20)
          .containsExactlyInAnyOrderElementsOf(objects());
      RedoArchive archive = large.archive(repository(), 1 << 30);
      large.engine().bounds().purgeHorizon(() -> Long.MAX_VALUE);
      large.insert(2500, 1500);
      ModelTables.EMPTY.compact(large.engine());
      Set<String> inUse = large.engine().diagnostics().coldUse().objects();
      archive.catchUp();
      assertThat(findings()).isEmpty();
      Directories.delete(Path.of(mounts.cold, ColdObjects.PREFIX));
      assertThat(String.join("\n", findings())).contains(inUse);
    }
  }

  @Test
  void aBackupOfAnUnknownStoreIsNotCalledIntact() throws IOException {
    move(true);
    long lsn = cluster.backUp(target, false).endLsn();
    StoreAccess unconfigured = new StoreAccess(Optional.empty(), mounts::open);
    assertThat(Verification.run(inventory(), unconfigured, _ -> {}))
        .singleElement()
        .asString()
        .contains("not checked", "cold.target");
    assertThat(restore(lsn, unconfigured, false)).anyMatch(line -> line.contains("NOT checked"));
    assertThatThrownBy(() -> cluster.backUp(target, true)).hasMessageContaining("upgrade finalize");
    cluster.engine().raiseFormatLevel(FormatLevel.V0_4);
    cluster.backUp(target, false);
    assertThat(Verification.run(inventory(), unconfigured, _ -> {})).isEmpty();
  }

  @Test
  void includedObjectsSurviveAPruneAndTheLossOfTheStore() throws IOException {
    cluster.engine().raiseFormatLevel(FormatLevel.V0_4);
    move(true);
    List<String> names = objects();
    long lsn = cluster.backUp(target, true).endLsn();
    Directories.delete(Path.of(mounts.cold));
    new Retention(1, 0).prune(repository(), mounts.access(), false, true);
    assertThat(findings()).isEmpty();
    restore(lsn, mounts.access(), false);
    assertThat(objects()).isEqualTo(names);
    Directories.delete(Path.of(mounts.cold));
    String block = Repository.blockKey(Manifest.blockOf(names.getFirst()));
    repository().store().delete(block);
    assertRefused(lsn, block);
  }

  @Test
  void duringAnOutageOnlyARecordedTargetTakesBackupsOfColdTables() throws IOException {
    cluster.restart(Optional.of(target));
    move(true);
    mounts.unmount(mounts.cold);
    cluster.backUp(target, false);
    assertThatThrownBy(() -> cluster.backUp(mounts.targets.getLast(), false))
        .hasMessageContaining("cannot record the backup target");
  }

  @Test
  void aTargetFromBeforeTheColdStoreStopsAPruneWhileItIsMissing() throws IOException {
    cluster.backUp(target, false);
    move(true);
    move(false);
    mounts.unmount(target);
    assertThatThrownBy(cluster::pruneCold).hasMessageContainingAll("nothing was deleted", target);
    cluster.admin().forgetTarget(target);
    assertThat(cluster.pruneCold()).isOne();
  }

  @Test
  void aRestoreKeepsItsObjectsUntilItsFirstStart() throws IOException {
    move(true);
    restore(cluster.backUp(target, false).endLsn(), mounts.access(), false);
    move(false);
    cluster.admin().forgetTarget(target);
    assertThat(cluster.pruneCold()).isZero();
  }

  @Test
  void anHeirWithdrawsWhatItHadReleased() throws IOException {
    move(true);
    try (LocalCluster heir = cluster.createStandby(2);
        LocalCluster third = cluster.createStandby(3)) {
      cluster.backUp(target, false);
      move(false);
      cluster.pruneCold();
      cluster.shipTo(heir);
      cluster.shipTo(third);
      heir.pruneCold();
      heir.admin().forgetCluster(cluster.name.id());
      assertThat(third.pruneCold()).isZero();
    }
  }

  @Test
  void aStandbyThatNeverReachedTheStoreKeepsItsObjects() throws IOException {
    move(true);
    try (LocalCluster _ = cluster.createStandby(2)) {
      move(false);
      assertThat(cluster.pruneCold()).isZero();
    }
  }

  @Test
  void anotherStoreInThePlaceOfAKnownOneNeedsInit() throws IOException {
    cluster.register();
    cluster.backUp(target, false);
    for (String location : List.of(target, mounts.cold)) {
      mounts.unmount(location);
      mounts
          .open(location)
          .put(
              ObjectStore.MARKER,
              Files.readAllBytes(Path.of(location + ".away", ObjectStore.MARKER)));
    }
    assertThatThrownBy(() -> move(true)).hasMessageContainingAll("is not the store", "cold init");
    cluster.restart(Optional.of(target));
    assertThatThrownBy(cluster::register).hasMessageContaining("is not the store");
    cluster.commandMember().init();
    move(true);
    assertThatThrownBy(cluster::archive).hasMessageContainingAll("is not the store", "--init");
    assertThatThrownBy(() -> cluster.backUp(target, false))
        .hasMessageContaining("is not the store");
    assertThatThrownBy(cluster::pruneCold)
        .hasMessageContainingAll("nothing was deleted", "is not the store");
    cluster.backUp(target, new BackupWriter.Options(0, true, true, false, false));
    cluster.archive();
    assertThat(findings()).isEmpty();
  }

  @Test
  void theStoresOfAnEarlierReleaseAreNotCreatedAgain() throws IOException {
    move(true);
    cluster.backUp(target, false);
    cluster.files().unlink("/stores");
    new ControlFile("/archive-target", 1)
        .write(
            cluster.files(),
            new MessageWriter().putString(Repository.hash(target.getBytes(UTF_8))));
    for (String location : List.of(target, mounts.cold)) {
      Directories.delete(Path.of(location, "identity"));
      mounts.unmount(location);
    }
    cluster.restart(Optional.of(target));
    assertThatThrownBy(cluster::register).isInstanceOf(MissingTargetException.class);
    assertThatThrownBy(cluster::archive).isInstanceOf(MissingTargetException.class);
    mounts.mountAll();
    cluster.archive();
    move(true);
  }

  @Test
  void theListOfStoresGrowsPastOneBlockAndShrinksAgain() throws IOException {
    KnownStores known = KnownStores.on(cluster.files());
    List<KnownStore> stores =
        IntStream.range(0, 200)
            .mapToObj(day -> KnownStore.of(target + day, KnownStore.Role.TARGET, "id"))
            .toList();
    for (KnownStore store : stores) {
      known.put(store);
    }
    assertThat(known.all()).isEqualTo(stores);
    for (KnownStore store : stores) {
      known.remove(store.location());
    }
    assertThat(known.all()).isEmpty();
  }

  private long move(boolean cold) {
    return cluster.run((tables, engine) -> tables.move(engine, "t", cold)).lsn();
  }

  private void assertRefused(long lsn, String reason) throws IOException {
    assertThat(findings()).anyMatch(finding -> finding.contains(reason));
    assertThatThrownBy(() -> restore(lsn, mounts.access(), false)).hasMessageContaining(reason);
  }

  /** Returns the output. */
  private List<String> restore(long lsn, StoreAccess access, boolean allowMissing)
      throws IOException {
    List<String> output = new ArrayList<>();
    new RestoredFiles(Files.createTempDirectory(mounts.root, "restored"))
        .restore(
            RestorePlan.of(
                inventory(), new RestorePoint.Lsn(lsn), Optional.empty(), Optional.empty()),
            new ColdRestore.Options(access, Optional.empty(), allowMissing),
            output::add);
    return output;
  }

  private List<String> objects() throws IOException {
    return mounts.open(mounts.cold).list(ColdObjects.PREFIX);
  }

  private List<String> findings() throws IOException {
    return Verification.run(inventory(), mounts.access(), _ -> {});
  }

  private Inventory inventory() throws IOException {
    return new Inventory(repository());
  }

  private Repository repository() {
    return mounts.repository(target);
  }
}
