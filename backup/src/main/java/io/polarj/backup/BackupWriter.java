package io.polarj.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.instance.ColdReferences;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.lsm.ColdRequests;
import io.polarj.engine.page.PageId;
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
import io.polarj.platform.disk.ByteSize;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Copies a snapshot into a repository. Blocks are named by their content, so neither an incremental
 * nor a resumed backup writes a block that the repository already has.
 */
public final class BackupWriter {
  private static final long REDO_BLOCK_BYTES = 1 << 20;

  private final Repository repository;
  private final DatabaseStorage storage;
  private final FileSystem snapshot;
  private final KnownStores known;
  private final Optional<ColdMember> cold;
  private final Options options;
  private final Consumer<String> output;
  private final Set<String> listed = ConcurrentHashMap.newKeySet();
  private final Set<String> intact = ConcurrentHashMap.newKeySet();
  private final AtomicLong storedBytes = new AtomicLong();
  private final AtomicLong nextReadNanos = new AtomicLong(System.nanoTime());

  /**
   * The options of one backup.
   *
   * @param bytesPerSecond the limit for reading the snapshot, or 0
   * @param checkReused whether existing blocks are read back, and replaced if they are damaged
   * @param init whether a target that was emptied or replaced is accepted
   * @param includeCold whether the cold objects are copied into the target
   */
  public record Options(
      long bytesPerSecond, boolean checkReused, boolean init, boolean includeCold) {}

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
  }

  /** See {@link Manifest} for the parameters. */
  public Manifest write(long millis, Map<String, String> settings) throws IOException {
    if (!PrimaryEngine.exists(snapshot)
        || !StandbyMarker.read(snapshot).map(StandbyMarker::consistent).orElse(true)) {
      throw new IOException("the cluster has no complete database yet; wait until it is ready");
    }
    Checkpoint checkpoint = CheckpointFile.read(snapshot);
    repository.claim(checkpoint, known, options.init());
    try (RepositoryLock lock = RepositoryLock.acquire(repository, "backup")) {
      listed.addAll(repository.store().list(Repository.BLOCKS));
      List<BaseCopy.DataFile> files = BaseCopy.list(snapshot);
      long dataBytes =
          files.stream().mapToLong(BaseCopy.DataFile::pages).sum() * PageLayout.PAGE_BYTES;
      RedoBlocks redo = new RedoBlocks(checkpoint, lock);
      List<Extent> extents;
      try (RedoTail tail = new RedoTail(storage.log(checkpoint), checkpoint.lsn(), redo::add)) {
        List<Extent> copied =
            copyPages(
                files, checkpoint, lock, tail, new Progress("copying pages", dataBytes, output));
        Set<Integer> dropped = tail.finish();
        extents =
            copied.stream()
                .filter(extent -> !dropped.contains(PageId.space(extent.firstPageId())))
                .toList();
      }
      LogSummary end = redo.finish();
      output.accept("copied " + ByteSize.format(end.endLsn() - checkpoint.lsn()) + " of redo");
      Contents blocks = new Contents(extents, redo.hashes);
      String contents = store(blocks.encode());
      Manifest.Cold coldObjects =
          storeCold(blocks.coldReferences(repository, checkpoint.lsn()), lock);
      // The primary may run on a host whose clock is ahead of this one's.
      long takenMillis = Math.max(millis, end.commitMillis());
      Manifest manifest =
          new Manifest(
              Manifest.idAt(takenMillis),
              takenMillis,
              Manifest.Start.of(checkpoint),
              end.endLsn(),
              end.timelines(),
              dataBytes,
              storedBytes.get(),
              settings,
              contents,
              coldObjects);
      lock.renew();
      repository.write(manifest);
      return manifest;
    }
  }

  /** Returns null if the manifest names no cold store. */
  private Manifest.Cold storeCold(ColdReferences references, RepositoryLock lock)
      throws IOException {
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
      copyCold(cold.get().target(), names, lock);
    }
    protect(cold.get(), options.includeCold() ? Set.of() : names);
    if (!named) {
      return null;
    }
    KnownStore store = cold.get().remembered();
    return new Manifest.Cold(
        store.location(),
        store.id(),
        store(String.join("\n", names).getBytes(UTF_8)),
        names.size(),
        options.includeCold());
  }

  private void copyCold(ColdTarget source, Set<String> names, RepositoryLock lock)
      throws IOException {
    Progress progress = new Progress("copying cold objects", names.size(), Long::toString, output);
    Workers.forEach(
        names,
        Workers.TRANSFERS,
        name -> {
          lock.renew();
          if (!reusable(Manifest.blockOf(name))) {
            byte[] content = source.read(name);
            pace(content.length);
            store(Manifest.blockOf(name), content);
          }
          progress.add(1);
        });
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

  private List<Extent> copyPages(
      List<BaseCopy.DataFile> files,
      Checkpoint checkpoint,
      RepositoryLock lock,
      RedoTail tail,
      Progress progress)
      throws IOException {
    Map<Long, Integer> pageCounts = new TreeMap<>();
    for (BaseCopy.DataFile file : files) {
      for (long page = 0; page < file.pages(); page += Extent.PAGES) {
        pageCounts.put(
            PageId.of(file.spaceId(), (int) page),
            (int) Math.min(Extent.PAGES, file.pages() - page));
      }
    }
    Map<Long, Extent> previous = previousExtents();
    Queue<Extent> extents = new ConcurrentLinkedQueue<>();
    Workers.forEach(
        pageCounts.keySet(),
        Workers.VOLUME_COPIES,
        pageId -> {
          lock.renew();
          tail.check();
          pace((long) pageCounts.get(pageId) * PageLayout.PAGE_BYTES);
          byte[] pages = storage.copyPages(pageId, pageCounts.get(pageId), checkpoint.lsn());
          extents.add(storeExtent(pageId, pages, previous.get(pageId)));
          progress.add(pages.length);
        });
    return extents.stream().sorted(Comparator.comparingLong(Extent::firstPageId)).toList();
  }

  private Map<Long, Extent> previousExtents() throws IOException {
    for (String key : Manifest.keys(repository).reversed()) {
      try {
        return Contents.read(repository, repository.readJson(key, Manifest.class))
            .extents()
            .stream()
            .collect(Collectors.toMap(Extent::firstPageId, extent -> extent));
      } catch (DamagedObjectException e) {
        warn(e);
      }
    }
    return Map.of();
  }

  private Extent storeExtent(long pageId, byte[] pages, Extent previous) throws IOException {
    String hash = Repository.hash(pages);
    if (previous != null
        && previous.hash().equals(hash)
        && reusable(previous.base())
        && (previous.delta() == null || reusable(previous.delta()))) {
      return previous;
    }
    if (previous != null && !reusable(hash)) {
      Optional<byte[]> delta = readBack(previous.base()).map(base -> Extent.xor(pages, base));
      if (delta.isPresent() && Extent.nonZeroBytes(delta.get()) < Extent.nonZeroBytes(pages) / 4) {
        return new Extent(pageId, hash, previous.base(), store(delta.get()));
      }
    }
    return new Extent(pageId, hash, store(hash, pages), null);
  }

  /** Blocks end at fixed LSN boundaries, so backups with overlapping redo share them. */
  private final class RedoBlocks {
    private final RepositoryLock lock;
    private final List<String> hashes = new ArrayList<>();
    private final ByteArrayOutputStream block = new ByteArrayOutputStream();
    private LogSummary end;

    RedoBlocks(Checkpoint checkpoint, RepositoryLock lock) {
      this.lock = lock;
      end = LogSummary.at(checkpoint);
    }

    void add(RedoGroup group) throws IOException {
      end = end.after(group);
      block.writeBytes(group.bytes());
      if (group.startLsn() / REDO_BLOCK_BYTES != group.endLsn() / REDO_BLOCK_BYTES) {
        lock.renew();
        pace(block.size());
        hashes.add(store(block.toByteArray()));
        block.reset();
      }
    }

    LogSummary finish() throws IOException {
      if (block.size() > 0) {
        hashes.add(store(block.toByteArray()));
      }
      return end;
    }
  }

  private String store(byte[] content) throws IOException {
    return store(Repository.hash(content), content);
  }

  private String store(String hash, byte[] content) throws IOException {
    if (!reusable(hash)) {
      storedBytes.addAndGet(repository.write(Repository.blockKey(hash), content));
      intact.add(hash);
    }
    return hash;
  }

  private boolean reusable(String hash) throws IOException {
    return intact.contains(hash)
        || (options.checkReused()
            ? readBack(hash).isPresent()
            : listed.contains(Repository.blockKey(hash)));
  }

  private Optional<byte[]> readBack(String hash) throws IOException {
    if (!listed.contains(Repository.blockKey(hash))) {
      return Optional.empty();
    }
    try {
      byte[] content = repository.readBlock(hash);
      intact.add(hash);
      return Optional.of(content);
    } catch (DamagedObjectException e) {
      listed.remove(Repository.blockKey(hash));
      warn(e);
      return Optional.empty();
    }
  }

  private void warn(DamagedObjectException damage) {
    output.accept("warning: " + damage.getMessage() + "; this backup does not reuse it");
  }

  private void pace(long bytes) {
    if (options.bytesPerSecond() > 0) {
      long nanos = bytes * 1_000_000_000L / options.bytesPerSecond();
      long due = nextReadNanos.getAndUpdate(next -> Math.max(next, System.nanoTime()) + nanos);
      for (long wait; (wait = due - System.nanoTime()) > 0; ) {
        LockSupport.parkNanos(wait);
      }
    }
  }
}
