package io.polarj.server.backup;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoReader;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.DurableRedo;
import io.polarj.pfs.file.FileSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends a primary's durable redo to a repository. The repository is the only record of the
 * position, so a new primary continues where its predecessor stopped. One thread calls {@link
 * #catchUp}; the other methods are thread-safe.
 */
final class RedoArchive {
  private static final Logger LOG = LoggerFactory.getLogger(RedoArchive.class);
  private static final long SEGMENT_BYTES = 4 << 20;

  private final Kernel kernel;
  private final FileSystem volume;
  private final Repository repository;
  private final long startMillis = System.currentTimeMillis();
  private TimelineHead head;
  private volatile long archivedLsn;
  private volatile long gapEndLsn;
  private boolean detached;

  /** Holds unarchived redo, up to {@code maxHeldBytes} before the checkpoint. */
  RedoArchive(Kernel kernel, FileSystem volume, Repository repository, long maxHeldBytes) {
    this.kernel = kernel;
    this.volume = volume;
    this.repository = repository;
    kernel.holdRedo(() -> Math.max(archivedLsn, kernel.checkpointLsn() - maxHeldBytes));
  }

  /** Returns 0 until the repository has been reached. */
  long archivedLsn() {
    return archivedLsn;
  }

  /** The end of skipped redo that no backup has made up for yet, or 0. */
  long gapEndLsn() {
    return gapEndLsn;
  }

  /** Archives every commit that was acknowledged before the call. */
  void catchUp() throws IOException {
    long millis = System.currentTimeMillis();
    long durableLsn = kernel.durableLsn();
    if (head == null || !readable(archivedLsn)) {
      locate();
    }
    long end = appendSegment(durableLsn);
    while (end > archivedLsn && end < durableLsn) {
      advanceHead(end, 0);
      end = appendSegment(durableLsn);
    }
    advanceHead(end, millis);
    if (gapEndLsn != 0 && newestBackupLsn() >= gapEndLsn) {
      gapEndLsn = 0;
    }
  }

  /** Returns the segment's end. Writes nothing if no whole group lies before the durable LSN. */
  private long appendSegment(long durableLsn) throws IOException {
    if (archivedLsn >= durableLsn) {
      return archivedLsn;
    }
    long limit =
        kernel.timelines().entries().stream()
            .mapToLong(Timelines.Timeline::forkLsn)
            .filter(fork -> fork > archivedLsn)
            .reduce(durableLsn, Math::min);
    ByteArrayOutputStream groups = new ByteArrayOutputStream();
    long end = read(archivedLsn, limit, SEGMENT_BYTES, groups);
    if (end > archivedLsn) {
      long timeline = kernel.timelines().idAt(archivedLsn + 1);
      repository.write(new Segment(timeline, archivedLsn, end).key(), groups.toByteArray());
    }
    return end;
  }

  /** Releases redo only after the head is stored, because a successor resumes from the head. */
  private void advanceHead(long lsn, long millis) throws IOException {
    TimelineHead next = head.advance(lsn, millis);
    repository.writeJson(next.key(), next);
    head = next;
    archivedLsn = lsn;
  }

  /** Starts at the archive's end, or else at the earliest later point whose redo still exists. */
  private void locate() throws IOException {
    repository.claim(kernel.checkpoint());
    Inventory inventory = Inventory.withoutSegments(repository);
    long archiveEnd = ownEnds(inventory.archives().stream()).max().orElse(0);
    TreeSet<Long> starts =
        new TreeSet<>(List.of(archiveEnd, kernel.recoveredLsn(), kernel.checkpointLsn()));
    ownEnds(inventory.backups().stream().map(TimelineHead::of)).forEach(starts::add);
    for (long start : starts.tailSet(Math.max(1, archiveEnd))) {
      if (readable(start)) {
        TimelineHead first =
            new TimelineHead(kernel.timelines(), RedoFormat.VERSION, start, start, startMillis, 0);
        repository.writeJson(first.key(), first);
        head = first;
        archivedLsn = start;
        checkContinuity(inventory);
        return;
      }
    }
    throw new IOException("the redo after LSN " + archiveEnd + " cannot be read");
  }

  private void checkContinuity(Inventory inventory) {
    List<Manifest> backups = inventory.backupsOf(head);
    if (!backups.isEmpty()
        && new ArchivedRedo(inventory, head, backups.getLast().endLsn()).gap().isPresent()) {
      gapEndLsn = head.startLsn();
      LOG.error(
          "the redo archive has a gap before LSN {}; later points need a new backup", gapEndLsn);
    }
  }

  private LongStream ownEnds(Stream<TimelineHead> heads) {
    return heads
        .filter(other -> other.belongsTo(kernel.timelines()))
        .mapToLong(TimelineHead::endLsn);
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
          Math.min(kernel.durableLsn(), lsn + RedoFormat.BLOCK_BYTES),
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
    try (RedoReader reader = new RedoReader(volume, kernel.checkpoint().redoFileBytes(), fromLsn)) {
      DurableRedo.read(reader, limitLsn, maxBytes, group -> out.writeBytes(group.bytes()));
      return reader.lsn();
    }
  }

  /** Ends all access to the volume, without waiting for an upload. */
  synchronized void detach() {
    detached = true;
  }
}
