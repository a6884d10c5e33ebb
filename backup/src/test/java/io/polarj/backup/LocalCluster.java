package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.archive.RedoArchive;
import io.polarj.backup.cold.ColdAdmin;
import io.polarj.backup.cold.ColdMember;
import io.polarj.backup.cold.ColdPrune;
import io.polarj.backup.cold.ColdTarget;
import io.polarj.backup.cold.ColdUsers;
import io.polarj.backup.cold.DatabaseCopy;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.backup.store.S3Settings;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lsm.cold.ColdSettings;
import io.polarj.engine.lsm.cold.ColdStore;
import io.polarj.engine.lsm.cold.ColdUse;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.DurableRedo;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * A primary, a standby or a branch in this process. It connects a real engine to this module as the
 * server's nodes and commands do. Archiving, shipping and registering run when the test calls them.
 */
final class LocalCluster implements AutoCloseable {
  private static final long AMPLE_BYTES = 1 << 30;

  final ColdUsers.Cluster name;
  final ClusterRecord clusterRecord;
  final List<LocalCluster> standbys = new CopyOnWriteArrayList<>();
  final List<LocalCluster> branches = new ArrayList<>();

  /** The output of the last backup. */
  final List<String> backupOutput = new CopyOnWriteArrayList<>();

  /** The bytes of tables that the last backup read. */
  final AtomicLong tableBytesRead = new AtomicLong();

  private final Mounts mounts;
  private final SnapshotVolume volume;
  private final KnownStores known;

  /** The snapshot of a branch; otherwise null. */
  private DatabaseCopy origin;

  private ColdMember cold;
  private PrimaryEngine engine;
  private volatile StandbyRedo standby;
  private RedoArchive archiver;

  /** The setting {@code backup.archive}. */
  private Optional<String> archive = Optional.empty();

  /** Dates the backups. */
  LongSupplier clock = System::currentTimeMillis;

  ModelTables tables = ModelTables.EMPTY;

  private LocalCluster(Mounts mounts, ColdUsers.Cluster name, SnapshotVolume volume) {
    this.mounts = mounts;
    this.name = name;
    this.volume = volume;
    known = KnownStores.on(volume.files());
    clusterRecord = new ClusterRecord(mounts.root.resolve("data-" + name.id()));
  }

  static EngineConfig config(Mounts mounts, ColdStore store) {
    return new EngineConfig(2 << 20, 256 << 10, 4 << 20, 1 << 20, 50, 60)
        .withPendingRedo(4 << 20, mounts.root)
        .withCold(new ColdSettings(() -> store, 0, Duration.ofMinutes(2)));
  }

  static LocalCluster create(Mounts mounts, FormatLevel level, Optional<String> archive)
      throws IOException {
    LocalCluster cluster =
        new LocalCluster(
            mounts, ColdUsers.Cluster.of(1, "original"), new SnapshotVolume(mounts.root));
    try (PrimaryEngine engine =
        StoredDatabase.create(cluster.files(), config(mounts, ColdStore.NONE), level)) {
      engine.createSchema(ModelTables.SCHEMA);
    }
    cluster.restart(archive);
    return cluster;
  }

  static void load(Mounts mounts, RestoredFiles restored, FileSystem volume) throws IOException {
    restored.importInto(
        DatabaseStorage.onVolume(volume), config(mounts, ColdStore.NONE), mounts.access(), _ -> {});
  }

  /** The first start after a restore. */
  static LocalCluster of(
      Mounts mounts, long id, SnapshotVolume restored, Optional<String> archive) {
    LocalCluster cluster = new LocalCluster(mounts, ColdUsers.Cluster.of(id, "restored"), restored);
    cluster.restart(archive);
    return cluster;
  }

  LocalCluster createBranch() throws IOException {
    LocalCluster branch = new LocalCluster(mounts, name, volume.snapshot());
    branch.origin = DatabaseCopy.ofSnapshot("a branch", branch.files());
    branch.tables = tables;
    branches.add(branch);
    branch.restart(Optional.empty());
    return branch;
  }

  LocalCluster createStandby(long id) throws IOException {
    LocalCluster copy =
        new LocalCluster(mounts, ColdUsers.Cluster.of(id, "standby"), volume.snapshot());
    BaseCopy.removeIfPresent(copy.files(), "/stores"); // A base copy has only pages and redo.
    copy.tables = tables;
    copy.standby = StandbyRedo.open(DatabaseStorage.onVolume(copy.files()), AMPLE_BYTES);
    copy.standby.bounds(FlushBound.NONE, RedoRetention.NONE);
    copy.cold = copy.nodeMember();
    copy.cold.beginAsStandby();
    standbys.add(copy);
    return copy;
  }

  /** Kills the node, and starts it as a primary. That promotes a standby. */
  void restart(Optional<String> newArchive) {
    kill();
    archive = newArchive;
    cold = nodeMember();
    engine = StoredDatabase.openHeld(files(), config(mounts, cold));
    engine.bounds().flushBound(FlushBound.NONE);
    engine.bounds().purgeHorizon(() -> Long.MAX_VALUE);
    engine
        .redo()
        .hold(() -> standbys.stream().anyMatch(LocalCluster::isStandby) ? 0 : Long.MAX_VALUE);
    archiver =
        archive
            .map(target ->
                new RedoArchive(
                    engine.redo(),
                    engine::clockHistory,
                    known,
                    mounts.repository(target),
                    AMPLE_BYTES))
            .orElse(null);
    engine.bounds().releaseStartupRedoHold();
    engine.diagnostics().awaitRollbackOfLosers();
    if (origin != null) {
      cold.beginAsBranch();
    } else {
      cold.beginAsPrimary(engine, archive.stream().toList());
    }
  }

  private ColdMember nodeMember() {
    return new ColdMember(
        ColdTarget.open(mounts.cold, S3Settings.NONE, mounts.encryption), name, known);
  }

  ColdMember commandMember() {
    return new ColdMember(new ColdTarget(mounts.open(mounts.cold)), name, known);
  }

  FileSystem files() {
    return volume.files();
  }

  SnapshotVolume snapshot() throws IOException {
    return volume.snapshot();
  }

  PrimaryEngine engine() {
    return engine;
  }

  boolean isStandby() {
    return standby != null;
  }

  Optional<String> archiveTarget() {
    return archive;
  }

  /** Runs a statement, and returns the durable end of the log. */
  LogPosition run(BiFunction<ModelTables, PrimaryEngine, ModelTables> statement) {
    tables = statement.apply(tables, engine);
    long lsn = engine.kernel().redo().newestLsn();
    engine.kernel().redo().waitDurable(lsn);
    return engine.redo().timelines().positionAt(lsn);
  }

  void register() throws IOException {
    cold.prepare();
  }

  void archive() throws IOException {
    archiver.catchUp();
    clusterRecord.put(archiver.recordEntry().orElseThrow());
  }

  int mergeSegments() throws IOException {
    return archiver.mergeSegments();
  }

  void checkpoint() {
    engine.kernel().flushAndCheckpoint();
  }

  void shipTo(LocalCluster follower) throws IOException {
    Kernel kernel = engine.kernel();
    ByteArrayOutputStream groups = new ByteArrayOutputStream();
    try (RedoCursor redo =
        kernel
            .redo()
            .storage()
            .log(kernel.redo().checkpoint())
            .read(follower.standby.received().endLsn())) {
      DurableRedo.read(
          redo, kernel.redo().durableLsn(), AMPLE_BYTES, group -> groups.writeBytes(group.bytes()));
    }
    follower.standby.append(groups.toByteArray());
    follower.standby.replayAll();
    follower.tables = tables;
  }

  Manifest backUp(String target, boolean includeCold) throws IOException {
    return backUp(target, new BackupWriter.Options(0, false, false, includeCold, false));
  }

  Manifest backUp(String target, BackupWriter.Options options) throws IOException {
    try (SnapshotVolume snapshot = volume.snapshot()) {
      snapshot.trim();
      backupOutput.clear();
      tableBytesRead.set(0);
      DatabaseStorage storage =
          SnapshotReads.from(
              snapshot.files(),
              (pageId, count) -> {
                byte[] pages = BaseCopy.read(snapshot.files(), pageId, count);
                tableBytesRead.addAndGet(
                    PageId.space(pageId) < Tablespaces.FIRST_TABLE ? 0 : pages.length);
                return pages;
              });
      Manifest backup =
          new BackupWriter(
                  mounts.repository(target),
                  storage,
                  known,
                  Optional.of(commandMember()),
                  options,
                  backupOutput::add)
              .write(clock.getAsLong(), Map.of());
      mounts.ifMounted(target, repository -> clusterRecord.putBackup(repository, backup));
      mounts.ifMounted(target, repository -> assertSamePages(repository, backup, snapshot.files()));
      return backup;
    }
  }

  /** The extents must have the hashes that a full backup would compute. */
  private static void assertSamePages(Repository repository, Manifest backup, FileSystem snapshot)
      throws IOException {
    for (Extent extent : Contents.read(repository, backup).allExtents(repository)) {
      long first = extent.firstPageId();
      long filePages =
          snapshot.stat(Tablespaces.path(PageId.space(first))).size() / PageLayout.PAGE_BYTES;
      int count = (int) Math.min(Extent.PAGES, filePages - PageId.pageNo(first));
      assertThat(extent.hash())
          .as("extent %s", PageId.toString(first))
          .isEqualTo(
              repository
                  .store()
                  .concealHash(Repository.hash(BaseCopy.read(snapshot, first, count))));
    }
  }

  ColdAdmin admin() {
    return new ColdAdmin(commandMember(), mounts::open);
  }

  /** Returns the number of deleted objects. */
  int pruneCold() throws IOException {
    ColdPrune.Site site =
        new ColdPrune.Site() {
          @Override
          public Optional<ColdUse> use() {
            return isStandby() ? Optional.empty() : Optional.of(engine.diagnostics().coldUse());
          }

          @Override
          public DatabaseCopy database() {
            return isStandby()
                ? new DatabaseCopy(
                    "the standby", standby.received().timelines(), standby.received().endLsn())
                : new DatabaseCopy(
                    "the primary", engine.redo().timelines(), engine.redo().durableLsn());
          }

          @Override
          public List<DatabaseCopy> otherCopies() {
            return branches.stream().map(branch -> branch.origin).toList();
          }
        };
    return admin()
        .prune(
            site,
            archive.stream().toList(),
            standbys.stream().map(follower -> follower.name).toList())
        .deleted();
  }

  private void kill() {
    if (standby != null) {
      standby.close();
      standby = null;
    } else if (engine != null) {
      engine.abandon();
      engine = null;
    }
  }

  @Override
  public void close() throws IOException {
    for (LocalCluster branch : branches) {
      branch.close();
    }
    kill();
    volume.close();
  }
}
