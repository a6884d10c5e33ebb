package io.polarj.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.backup.archive.Catalog;
import io.polarj.backup.cold.ColdMember;
import io.polarj.backup.cold.ColdTarget;
import io.polarj.backup.encryption.Encryption;
import io.polarj.backup.repository.BlockWriter;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.KnownStore;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Region;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.RepositoryLock;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.Workers;
import io.polarj.engine.instance.ColdReferences;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.lsm.cold.ColdRequests;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.storage.RedoTail;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.ClockPeriod;
import io.polarj.platform.disk.ByteSize;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Copies the pages, the redo and the names of the cold objects of a snapshot into a repository. */
public final class BackupWriter {
  private static final long REDO_BLOCK_BYTES = 1 << 20;

  private final Repository repository;
  private final DatabaseStorage storage;
  private final FileSystem snapshot;
  private final KnownStores known;
  private final Optional<ColdMember> cold;
  private final Options options;
  private final Consumer<String> output;
  private final ReadPace pace;

  /**
   * The options of one backup.
   *
   * @param bytesPerSecond the limit for reading the snapshot, 0 for none, or {@link
   *     #AUTOMATIC_RATE}
   * @param checkReused whether existing blocks are read back, and replaced if they are damaged
   * @param init whether a target that was emptied or replaced, or has lost objects, is accepted
   * @param includeCold whether the cold objects are copied into the target
   * @param full whether unchanged extents are read too
   * @param lostWrites whether the volume may ever have lost acknowledged writes
   */
  public record Options(
      long bytesPerSecond,
      boolean checkReused,
      boolean init,
      boolean includeCold,
      boolean full,
      boolean lostWrites) {
    /** 64 MiB/s, or the rate that reads the pages in an hour if that is higher. */
    public static final long AUTOMATIC_RATE = -1;

    public Options(
        long bytesPerSecond, boolean checkReused, boolean init, boolean includeCold, boolean full) {
      this(bytesPerSecond, checkReused, init, includeCold, full, false);
    }

    public Options withLostWrites(boolean lost) {
      return new Options(bytesPerSecond, checkReused, init, includeCold, full, lost);
    }
  }

  /**
   * The storage's volume is a snapshot. Redo and pages that are kept elsewhere may keep changing.
   */
  public BackupWriter(
      Repository repository,
      DatabaseStorage storage,
      KnownStores known,
      Optional<ColdMember> cold,
      Options options,
      Consumer<String> output) {
    this.repository = repository;
    this.storage = storage;
    this.snapshot = storage.volume();
    this.known = known;
    this.cold = cold;
    this.options = options;
    this.output = output;
    pace = new ReadPace(options.bytesPerSecond());
  }

  /** See {@link Manifest} for the parameters. */
  public Manifest write(long millis, Map<String, String> settings) throws IOException {
    if (!StoredDatabase.exists(snapshot)
        || !StandbyMarker.read(snapshot).map(StandbyMarker::consistent).orElse(true)) {
      throw new IOException("the cluster has no complete database yet; wait until it is ready");
    }
    Checkpoint checkpoint = CheckpointFile.read(snapshot);
    if (repository.store().encrypts()) {
      Encryption.requireLevel(repository.store(), formatLevel(checkpoint));
    }
    repository.claim(checkpoint, known, options.init());
    try (RepositoryLock lock = RepositoryLock.acquire(repository, "backup")) {
      BlockWriter blocks = new BlockWriter(repository, options.checkReused(), output);
      List<BaseCopy.DataFile> files = BaseCopy.list(snapshot);
      RedoBlocks redo = new RedoBlocks(checkpoint, blocks, lock);
      SortedMap<Long, Region> regions;
      try (RedoTail tail = new RedoTail(storage.log(checkpoint), checkpoint.lsn(), redo::add)) {
        regions =
            copyPages(
                files,
                checkpoint,
                blocks,
                (pageId, count) -> {
                  lock.renew();
                  tail.check();
                  return storage.copyPages(pageId, count, checkpoint.lsn());
                });
        Set<Integer> dropped = tail.finish();
        regions.values().removeIf(region -> dropped.contains(region.spaceId()));
      }
      LogSummary end = redo.finish();
      output.accept("copied " + ByteSize.format(end.endLsn() - checkpoint.lsn()) + " of redo");
      Contents contents = new Contents(regions, redo.hashes);
      ColdReferences references = contents.coldReferences(repository, checkpoint.lsn());
      FormatLevel level = references.formatLevel();
      String contentsBlock = blocks.store(contents.encode(repository, level));
      Manifest.Cold coldObjects = storeCold(references, blocks, lock);
      Optional<ClockPeriod> clock =
          references.clockHistory().periods().reversed().stream().findFirst();
      long takenMillis = Math.max(millis, primaryMillis(end, clock));
      Manifest manifest =
          new Manifest(
              Manifest.nextId(repository, takenMillis),
              takenMillis,
              Manifest.Start.of(checkpoint),
              end.endLsn(),
              end.timelines(),
              dataBytes(files),
              blocks.storedBytes(),
              settings,
              contentsBlock,
              coldObjects,
              clock.map(ClockPeriod::lastMicros).orElse(null));
      lock.renew();
      Catalog catalog = new Catalog(repository);
      catalog.update(); // A manifest without a catalog would show an incomplete target.
      repository.write(manifest, level);
      if (options.init()) {
        catalog.rebuild();
      } else {
        catalog.update();
      }
      return manifest;
    }
  }

  /**
   * The latest time that the snapshot has seen, because the primary's clock may be ahead of this
   * host's. The last commit does not count if the clock has stepped back since.
   */
  private static long primaryMillis(LogSummary end, Optional<ClockPeriod> clock) {
    if (clock.isEmpty()) {
      return end.commitMillis();
    }
    long micros = clock.get().lastWallMicros();
    return end.commitMillis() * 1000 - micros > Manifest.MAX_READING_AGE_MICROS
        ? micros / 1000
        : Math.max(micros / 1000, end.commitMillis());
  }

  /** Scans the redo only if the pages forbid encryption, because it may hold a recent upgrade. */
  private FormatLevel formatLevel(Checkpoint checkpoint) throws IOException {
    ColdReferences metadata =
        new ColdReferences(first -> storage.copyPages(first, Extent.PAGES, checkpoint.lsn()));
    if (!metadata.formatLevel().atLeast(Encryption.LEVEL)) {
      try (RedoTail tail =
          new RedoTail(storage.log(checkpoint), checkpoint.lsn(), metadata::apply)) {
        tail.finish();
      }
    }
    return metadata.formatLevel();
  }

  /** Returns null if the manifest names no cold store. */
  private Manifest.Cold storeCold(
      ColdReferences references, BlockWriter blocks, RepositoryLock lock) throws IOException {
    Set<String> names = new TreeSet<>();
    references.collect(names);
    if (cold.isEmpty()) {
      if (!names.isEmpty()) {
        throw new IOException(
            "the database has cold tables, but the setting cold.target is empty; set it on this host");
      }
      return null;
    }
    boolean named = references.formatLevel().atLeast(FormatLevel.V0_4);
    if (options.includeCold() && !names.isEmpty()) {
      if (!named) {
        throw new IOException(
            "--include-cold needs format level 0.4; run `polarj upgrade finalize` first");
      }
      copyCold(cold.get().target(), names, blocks, lock);
    }
    protect(cold.get(), options.includeCold() ? Set.of() : names);
    if (!named) {
      return null;
    }
    KnownStore store = cold.get().remembered();
    return new Manifest.Cold(
        store.location(),
        store.id(),
        blocks.store(String.join("\n", names).getBytes(UTF_8)),
        names.size(),
        options.includeCold());
  }

  private void copyCold(
      ColdTarget source, Set<String> names, BlockWriter blocks, RepositoryLock lock)
      throws IOException {
    try (Step step = Step.ofObjects("copying cold objects", names.size(), output)) {
      Workers.forEach(
          names,
          name -> {
            lock.renew();
            if (!blocks.reusable(Manifest.blockOf(name))) {
              byte[] content = source.read(name);
              pace.await(content.length);
              blocks.store(Manifest.blockOf(name), content);
            }
            step.advance(1);
          });
    }
  }

  /**
   * Makes {@code polarj cold prune} read this target. Until the manifest exists, the snapshot
   * protects the objects.
   */
  private void protect(ColdMember member, Set<String> needed) throws IOException {
    try (ColdRequests requests = new ColdRequests(ColdRequests.DEFAULT_TIMEOUT)) {
      requests.run(() -> member.join(List.of(repository.location())));
    } catch (IOException e) {
      if (!needed.isEmpty()
          && !member.remembered().recordedTargets().contains(repository.location())) {
        throw new IOException(
            "the cold store cannot record the backup target, so a prune could delete the backup's cold rows: "
                + e.getMessage(),
            e);
      }
      output.accept("warning: the cold store is unavailable: " + e.getMessage());
    }
  }

  private SortedMap<Long, Region> copyPages(
      List<BaseCopy.DataFile> files,
      Checkpoint checkpoint,
      BlockWriter blocks,
      PageBackup.Source source)
      throws IOException {
    Optional<PreviousBackup> previous = PreviousBackup.find(blocks);
    Optional<ChangedExtents> changes =
        previous.isEmpty() || options.full()
            ? Optional.empty()
            : changesSince(previous.get(), checkpoint);
    PageBackup pages = new PageBackup(source, blocks, pace, previous, changes);
    SortedMap<Long, Region> regions;
    try (Step step = Step.ofBytes("copying pages", dataBytes(files), output)) {
      regions = pages.run(files, step);
    }
    if (changes.isPresent()) {
      output.accept(
          "read %s of pages; the others are unchanged since backup %s"
              .formatted(
                  ByteSize.format(pages.readBytes()), previous.orElseThrow().manifest().id()));
    }
    return regions;
  }

  private Optional<ChangedExtents> changesSince(PreviousBackup previous, Checkpoint checkpoint)
      throws IOException {
    try {
      return Optional.of(
          ChangedExtents.since(
              previous,
              repository,
              storage.log(checkpoint),
              checkpoint,
              options.lostWrites(),
              output));
    } catch (ChangedExtents.UnknownException e) {
      output.accept("reading all pages: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static long dataBytes(List<BaseCopy.DataFile> files) {
    return files.stream().mapToLong(BaseCopy.DataFile::pages).sum() * PageLayout.PAGE_BYTES;
  }

  /** Blocks end at fixed LSN boundaries, so backups with overlapping redo share them. */
  private final class RedoBlocks {
    private final BlockWriter blocks;
    private final RepositoryLock lock;
    private final List<String> hashes = new ArrayList<>();
    private final ByteArrayOutputStream block = new ByteArrayOutputStream();
    private LogSummary end;

    RedoBlocks(Checkpoint checkpoint, BlockWriter blocks, RepositoryLock lock) {
      this.blocks = blocks;
      this.lock = lock;
      end = LogSummary.at(checkpoint);
    }

    void add(RedoGroup group) throws IOException {
      end = end.after(group);
      block.writeBytes(group.bytes());
      if (group.startLsn() / REDO_BLOCK_BYTES != group.endLsn() / REDO_BLOCK_BYTES) {
        lock.renew();
        pace.await(block.size());
        hashes.add(blocks.store(block.toByteArray()));
        block.reset();
      }
    }

    LogSummary finish() throws IOException {
      if (block.size() > 0) {
        hashes.add(blocks.store(block.toByteArray()));
      }
      return end;
    }
  }
}
