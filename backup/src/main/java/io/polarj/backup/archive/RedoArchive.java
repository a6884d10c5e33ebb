package io.polarj.backup.archive;

import io.polarj.backup.encryption.Encryption;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.StoreIdentity;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.DurableRedo;
import io.polarj.engine.storage.RedoFeed;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.platform.clock.ClockPeriod;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends a primary's durable redo to a repository. The repository is the only record of the
 * position, so a new primary continues where its predecessor stopped. One thread calls {@link
 * #catchUp}, and one {@link #mergeSegments}; the other methods are thread-safe.
 */
public final class RedoArchive {
  private static final Logger LOG = LoggerFactory.getLogger(RedoArchive.class);
  private static final int MAX_SEGMENTS_PER_MERGE = 50_000;

  private final RedoFeed redo;
  private final KnownStores known;
  private final Repository repository;
  private final SegmentMerger merger;
  private final Supplier<ClockHistory> clock;
  private final long startMillis;
  private TimelineHead head;
  private String identity = "";
  private volatile long archivedLsn;
  private volatile long gapEndLsn;
  private boolean detached;

  /**
   * Holds unarchived redo, up to {@code maxHeldBytes} before the checkpoint. {@code clock} returns
   * the primary's history up to the time of the call.
   */
  public RedoArchive(
      RedoFeed redo,
      Supplier<ClockHistory> clock,
      KnownStores known,
      Repository repository,
      long maxHeldBytes) {
    this.clock = clock;
    startMillis = clock.get().periods().getLast().lastWallMicros() / 1000;
    this.redo = redo;
    this.known = known;
    this.repository = repository;
    // The merger's responses must not hide a stalled upload.
    merger = new SegmentMerger(new Repository(repository.store()), MAX_SEGMENTS_PER_MERGE);
    redo.hold(() -> Math.max(archivedLsn, redo.checkpoint().lsn() - maxHeldBytes));
  }

  /** Returns 0 until the repository has been reached. */
  public long archivedLsn() {
    return archivedLsn;
  }

  /** What the target holds now. Empty until it has been reached. For the archiving thread. */
  public Optional<ClusterRecord.Entry> recordEntry() {
    return Optional.ofNullable(head)
        .map(end ->
            ClusterRecord.Entry.of(
                ClusterRecord.Kind.ARCHIVE, repository.location(), identity, end));
  }

  /** The end of skipped redo that no backup has made up for yet, or 0. */
  public long gapEndLsn() {
    return gapEndLsn;
  }

  long nanosSinceResponse() {
    return repository.nanosSinceResponse();
  }

  /** Archives every commit that was acknowledged before the call. */
  public void catchUp() throws IOException {
    List<ClockPeriod> periods = clock.get().periods();
    long durableLsn = redo.durableLsn();
    if (head == null || !readable(archivedLsn) || !targetHasHead()) {
      locate();
    }
    long end = writeSegment(archivedLsn, durableLsn);
    while (end > archivedLsn && end < durableLsn) {
      store(head.advance(end), end);
      end = writeSegment(archivedLsn, durableLsn);
    }
    long millis = periods.getLast().lastWallMicros() / 1000;
    boolean recordsClock = redo.formatLevel().atLeast(FormatLevel.V0_6);
    store(head.advance(end).at(millis, recordsClock ? periods : null), end);
    if (gapEndLsn != 0 && newestBackupLsn() >= gapEndLsn) {
      gapEndLsn = 0;
    }
  }

  /** Returns the number of deleted segments. A running restore of release 0.3 would miss them. */
  public int mergeSegments() throws IOException {
    return archivedLsn != 0 && redo.formatLevel().atLeast(FormatLevel.V0_4)
        ? merger.run(redo.timelines())
        : 0;
  }

  /** False if the target was emptied or replaced by an older copy, or a write's reply was lost. */
  private boolean targetHasHead() throws IOException {
    if (!repository.exists()) {
      return false;
    }
    try {
      return repository.readJson(head.key(), TimelineHead.class).endLsn() == head.endLsn();
    } catch (DamagedObjectException e) {
      LOG.debug("the archive's head is gone", e);
      return false;
    }
  }

  /**
   * Lists the segments after the newest backup. It uploads missing ones again if the volume still
   * has their redo, and otherwise reports a gap.
   */
  public void audit() throws IOException {
    audit(head);
  }

  private void audit(TimelineHead upTo) throws IOException {
    new Catalog(repository).include(upTo.key());
    Optional<Segment> missing;
    do {
      missing =
          Inventory.ofRanges(repository).afterNewestBackup(upTo).flatMap(ArchivedRedo::missing);
    } while (missing.isPresent() && refill(missing.get()));
    long previous = gapEndLsn;
    gapEndLsn = missing.map(Segment::endLsn).orElse(0L);
    if (gapEndLsn != 0 && gapEndLsn != previous) {
      LOG.error(
          "the redo archive has a gap before LSN {}; later points need a new backup", gapEndLsn);
    }
  }

  /** Returns whether it uploaded anything. */
  private boolean refill(Segment gap) throws IOException {
    long lsn = gap.startLsn();
    while (lsn < gap.endLsn() && readable(lsn)) {
      long end = writeSegment(lsn, gap.endLsn());
      if (end == lsn) {
        break;
      }
      lsn = end;
    }
    return lsn > gap.startLsn();
  }

  /** Returns the segment's end. Writes nothing if no whole group lies before the limit. */
  private long writeSegment(long fromLsn, long limitLsn) throws IOException {
    if (fromLsn >= limitLsn) {
      return fromLsn;
    }
    long limit =
        redo.timelines().entries().stream()
            .mapToLong(Timelines.Timeline::forkLsn)
            .filter(fork -> fork > fromLsn)
            .reduce(limitLsn, Math::min);
    ByteArrayOutputStream groups = new ByteArrayOutputStream();
    long end = read(fromLsn, limit, Segment.TARGET_BYTES, groups);
    if (end > fromLsn) {
      long timeline = redo.timelines().idAt(fromLsn + 1);
      repository.write(new Segment(timeline, fromLsn, end).key(), groups.toByteArray());
    }
    return end;
  }

  /** Releases redo only after the head is stored, because a successor resumes from the head. */
  private void store(TimelineHead next, long lsn) throws IOException {
    next.write(repository);
    head = next;
    archivedLsn = lsn;
  }

  /** Starts at the archive's end, or else at the earliest later point whose redo still exists. */
  private void locate() throws IOException {
    head = null; // If a step fails, the next pass begins here again.
    Encryption.requireLevel(repository.store(), redo.formatLevel());
    repository.claim(redo.checkpoint(), known, /* init= */ false);
    identity = new StoreIdentity(repository.store()).read().orElse("");
    Inventory inventory = Inventory.ofRanges(repository);
    long archiveEnd = ownEnds(inventory.archives().stream()).max().orElse(0);
    TreeSet<Long> starts =
        new TreeSet<>(List.of(archiveEnd, redo.recoveredLsn(), redo.checkpoint().lsn()));
    ownEnds(inventory.backups().stream().map(TimelineHead::of)).forEach(starts::add);
    for (long start : starts.tailSet(Math.max(1, archiveEnd))) {
      if (readable(start)) {
        TimelineHead first = headAt(start, inventory);
        first.write(repository);
        audit(first);
        head = first;
        archivedLsn = start;
        return;
      }
    }
    throw new IOException("the redo after LSN " + archiveEnd + " cannot be read");
  }

  /** Continues the stored head if possible, so that all of its range stays subject to checks. */
  private TimelineHead headAt(long lsn, Inventory inventory) {
    TimelineHead fresh =
        new TimelineHead(redo.timelines(), RedoFormat.VERSION, lsn, lsn, startMillis, 0, null);
    return inventory.archives().stream()
        .filter(stored -> stored.id() == fresh.id() && stored.endLsn() == lsn)
        .findFirst()
        .orElse(fresh);
  }

  private LongStream ownEnds(Stream<TimelineHead> heads) {
    return heads.filter(other -> other.belongsTo(redo.timelines())).mapToLong(TimelineHead::endLsn);
  }

  private long newestBackupLsn() throws IOException {
    List<String> keys = Manifest.keys(repository);
    return keys.isEmpty()
        ? 0
        : ownEnds(Stream.of(TimelineHead.of(repository.readJson(keys.getLast(), Manifest.class))))
            .sum();
  }

  private boolean readable(long lsn) throws IOException {
    try {
      read(
          lsn,
          Math.min(redo.durableLsn(), lsn + RedoFormat.BLOCK_BYTES),
          1,
          new ByteArrayOutputStream());
      return true;
    } catch (EngineException.Corruption e) {
      LOG.debug("the redo at LSN {} is no longer on the volume", lsn, e);
      return false;
    }
  }

  private synchronized long read(
      long fromLsn, long limitLsn, long maxBytes, ByteArrayOutputStream out) throws IOException {
    if (detached) {
      throw new IOException("the primary has stopped");
    }
    try (RedoCursor reader = redo.storage().log(redo.checkpoint()).read(fromLsn)) {
      DurableRedo.read(reader, limitLsn, maxBytes, group -> out.writeBytes(group.bytes()));
      return reader.lsn();
    }
  }

  /** Ends all access to the volume, without waiting for an upload. */
  synchronized void detach() {
    detached = true;
  }
}
