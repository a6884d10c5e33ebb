package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.cold.ColdTarget;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.restore.ColdRestore;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePoint;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.backup.store.S3Settings;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.redo.Timelines;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** Knows the rows after each statement of every history, and compares restores with them. */
final class RestoreOracle {
  private record Mark(LogPosition position, long millis, ModelTables tables) {}

  /**
   * Something that {@code backup list} offers. A point inside a statement has two allowed results.
   */
  record Offer(
      String description, RestorePlan plan, List<ModelTables> allowed, boolean selfContained) {}

  private final Mounts mounts;
  private final Random random;
  private final List<Mark> marks = new ArrayList<>();

  /** A restore to a time forks after a statement's commit, which may be before its mark. */
  private final Map<LogPosition, ModelTables> forks = new HashMap<>();

  RestoreOracle(Mounts mounts, long seed) {
    this.mounts = mounts;
    this.random = new Random(seed);
  }

  void mark(LogPosition position, ModelTables tables) {
    marks.add(new Mark(position, endMillisecond(), tables));
  }

  /** Records that a new history begins at the offer's point, which must have only one result. */
  void markFork(Offer offer) {
    long lsn = offer.plan.stopLsn();
    forks.put(
        new LogPosition(lsn, offer.plan.head().timelines().idAt(lsn)), offer.allowed.getFirst());
  }

  /** Returns the time once it has passed, so that no later commit shares it. */
  static long endMillisecond() {
    long millis = System.currentTimeMillis();
    while (System.currentTimeMillis() == millis) {
      Thread.onSpinWait();
    }
    return millis;
  }

  /** Each backup, and of each window its end and a point inside, by LSN or by time. */
  List<Offer> offers(Inventory inventory) throws IOException {
    List<Offer> offers = new ArrayList<>();
    for (Manifest backup : inventory.backups()) {
      offers.add(
          new Offer(
              "backup " + backup.id(),
              RestorePlan.of(inventory, backup.id()),
              List.of(rowsAt(backup.timelines(), backup.endLsn())),
              backup.cold() != null && backup.cold().included()));
    }
    for (Inventory.Window window : inventory.windows()) {
      if (window.fromLsn() < window.toLsn()) {
        offers.addAll(offers(inventory, window));
      }
    }
    return offers;
  }

  private List<Offer> offers(Inventory inventory, Inventory.Window window) throws IOException {
    Timelines history = RestorePlan.named(inventory, window.timeline()).timelines();
    Map<RestorePoint, List<ModelTables>> points = new LinkedHashMap<>();
    points.put(new RestorePoint.Lsn(window.toLsn()), List.of(rowsAt(history, window.toLsn())));
    long lsn =
        window.fromLsn() + (long) (random.nextDouble() * (window.toLsn() - window.fromLsn()));
    Optional<Mark> next = marksOf(history).filter(mark -> mark.position.lsn() > lsn).findFirst();
    if (random.nextBoolean()
        && next.filter(
                mark -> mark.millis >= window.fromMillis() && mark.millis <= window.toMillis())
            .isPresent()) {
      points.put(new RestorePoint.Time(next.get().millis), List.of(next.get().tables));
    } else {
      points.put(
          new RestorePoint.Lsn(lsn),
          Stream.concat(Stream.of(rowsAt(history, lsn)), next.stream().map(Mark::tables)).toList());
    }
    List<Offer> offers = new ArrayList<>();
    for (Map.Entry<RestorePoint, List<ModelTables>> point : points.entrySet()) {
      offers.add(
          new Offer(
              point.getKey() + " of " + window,
              RestorePlan.of(
                  inventory, point.getKey(), Optional.empty(), Optional.of(window.timeline())),
              point.getValue(),
              false));
    }
    return offers;
  }

  /**
   * An idle cluster's later marks lie before the forks of its copies, and say nothing about them.
   */
  private Stream<Mark> marksOf(Timelines history) {
    List<Mark> ascending = new ArrayList<>();
    for (Mark mark : marks) {
      if (history.contains(mark.position)
          && (ascending.isEmpty() || mark.position.lsn() >= ascending.getLast().position.lsn())) {
        ascending.add(mark);
      }
    }
    return ascending.stream();
  }

  ModelTables rowsAt(Timelines history, long lsn) {
    ModelTables atFork = forks.get(new LogPosition(lsn, history.idAt(lsn)));
    if (atFork != null) {
      return atFork;
    }
    return marksOf(history)
        .filter(mark -> mark.position.lsn() <= lsn)
        .map(Mark::tables)
        .reduce(ModelTables.EMPTY, (_, later) -> later);
  }

  /** What {@code backup verify} reports, apart from gaps, which no window includes. */
  List<String> damage(Inventory inventory) throws IOException {
    return Verification.run(inventory, mounts.access(), _ -> {}).stream()
        .filter(finding -> !finding.contains("lost or never archived"))
        .toList();
  }

  /** Deletes or corrupts a cold object for one verification and one restore. */
  void checkWithDamage(Inventory inventory, Offer offer, Path object) throws IOException {
    byte[] intact = Files.readAllBytes(object);
    if (random.nextBoolean()) {
      Files.delete(object);
    } else {
      byte[] corrupt = intact.clone();
      corrupt[(int) (random.nextDouble() * corrupt.length)] ^= 1;
      Files.write(object, corrupt);
    }
    checkUnlessDamaged(offer, damage(inventory));
    Files.write(object, intact);
  }

  /** Like {@link #check}, but empty if the restore refuses after verification has found damage. */
  Optional<List<Path>> checkUnlessDamaged(Offer offer, List<String> damage) throws IOException {
    try {
      return Optional.of(check(offer));
    } catch (IOException e) {
      if (damage.isEmpty() || offer.selfContained()) {
        throw e;
      }
      assertThat(e).hasMessageContaining("cold rows cannot be restored");
      return Optional.empty();
    }
  }

  /**
   * Restores the offer into a scratch directory. One that is self-contained gets no access to the
   * cold store. Returns the files of the shared cold store that the restored engine uses.
   */
  List<Path> check(Offer offer) throws IOException {
    Path data = Files.createTempDirectory(mounts.root, "trial");
    RestoredFiles restored = new RestoredFiles(data);
    String cold = offer.selfContained ? data.resolve("cold").toString() : mounts.cold;
    ColdRestore.Options options =
        new ColdRestore.Options(
            new StoreAccess(Optional.of(cold), mounts::open), Optional.empty(), false);
    boolean direct = random.nextBoolean();
    if (direct) {
      restored.prepareDirect(offer.plan, options, _ -> {});
    } else {
      restored.restore(offer.plan, options, _ -> {});
    }
    restored.finish();
    try (FileSystem files =
        direct
            ? new LocalFileSystem(Files.createDirectory(data.resolve("volume")), false)
            : restored.open()) {
      if (direct) {
        LocalCluster.load(mounts, restored, files);
      }
      PrimaryEngine engine =
          StoredDatabase.open(
              files,
              LocalCluster.config(
                  mounts, ColdTarget.open(cold, S3Settings.NONE, mounts.encryption)));
      try {
        assertThat(ModelTables.read(engine)).as(offer.description).isIn(offer.allowed);
        return engine.diagnostics().coldUse().objects().stream()
            .sorted()
            .map(name -> Path.of(mounts.cold, name))
            .filter(Files::exists)
            .toList();
      } finally {
        engine.abandon();
      }
    } finally {
      Directories.delete(data);
    }
  }
}
