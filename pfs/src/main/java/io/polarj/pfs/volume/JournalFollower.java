package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.journal.JournalReader;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a read-only mount current by tailing the journal, also from one writer to the next. It
 * reloads from the metadata slots if the journal does not provably continue from its position: the
 * writer has truncated unread batches, or the volume has been repaired or restored from a snapshot.
 * Used by one thread at a time.
 */
final class JournalFollower {
  private static final Logger LOG = LoggerFactory.getLogger(JournalFollower.class);

  private final DeviceIo io;
  private final VolumeLoader loader;
  private final VolumeMetadata metadata;
  private SuperBlock superBlock;
  private JournalReader journal;

  /** The newest anchor at the last poll. */
  private Anchor anchor;

  private volatile boolean keepsSpare;

  /** A second copy of the metadata for a successor, or null. */
  private WriterMetadata spare;

  JournalFollower(DeviceIo io, VolumeLoader.Loaded loaded, VolumeMetadata metadata) {
    this.io = io;
    this.loader = new VolumeLoader(io);
    this.metadata = metadata;
    startAt(loaded);
  }

  private void startAt(VolumeLoader.Loaded loaded) {
    superBlock = loaded.superBlock();
    journal = loaded.journal();
    anchor = loaded.anchor();
  }

  /**
   * Applies the writer's durable changes. The device is refreshed between reading and publishing
   * them, so that a file's new blocks never show their earlier content (INV-PFS-3).
   */
  void follow() throws IOException {
    if (metadata.isStale() || !readJournal()) {
      metadata.markStale(); // stays set if the load fails
      spare = null;
      VolumeLoader.Loaded loaded = loader.load();
      startAt(loaded);
      io.device().refresh();
      metadata.inJournal(journal.data());
      metadata.replace(loaded.namespace(), null);
    }
    if (keepsSpare && spare == null && metadata.isComplete()) {
      try {
        spare = metadata.withReadLock(now -> WriterMetadata.copyOf(now, anchor.version()));
      } catch (PfsException e) {
        abandonSpare(e);
      }
    }
  }

  /** Keeps a copy of the metadata for {@link #handOver}, once all is read. Thread-safe. */
  void keepSpare() {
    keepsSpare = true;
  }

  boolean keepsSpare() {
    return keepsSpare;
  }

  /** Readers do not depend on the copy, and a writer reports the same damage when it mounts. */
  private void abandonSpare(Exception damage) {
    LOG.warn("the volume cannot be mounted for writing: {}", damage.getMessage());
    keepsSpare = false;
    spare = null;
  }

  /** Polls once more and gives the copy away. Empty if there is none, or it cannot catch up. */
  Optional<VolumeLoader.Followed> handOver() throws IOException {
    boolean current = spare != null && !metadata.isStale() && readJournal();
    Optional<VolumeLoader.Followed> result =
        Optional.ofNullable(current ? spare : null)
            .map(copy ->
                new VolumeLoader.Followed(copy, anchor, journal.nextBatch(), journal.epoch()));
    keepsSpare = false;
    spare = null;
    return result;
  }

  /** Returns false if the journal does not continue from this mount's position. */
  private boolean readJournal() throws IOException {
    while (true) {
      try {
        if (!readSameWriter()) {
          long epoch = journal.nextEpoch();
          if (!isContinuedBy(epoch, loader.readAnchors(superBlock))) {
            return false;
          }
          journal.continueWith(epoch);
          continue;
        }
      } catch (MalformedMessageException e) {
        metadata
            .markStale(); // probably overwritten during the read; the reload detects real damage
        return false;
      }
      List<Anchor> anchors = loader.readAnchors(superBlock);
      Anchor now = VolumeLoader.newest(anchors);
      if (now.epoch() == anchor.epoch() || now.epoch() == journal.epoch()) {
        boolean atTheEnd = isAtTheEnd(now);
        anchor = atTheEnd ? now : anchor;
        return atTheEnd;
      }
      if (now.firstBatch() != journal.nextBatch()
          || now.firstSector() != journal.nextSector()
          || !isContinuedBy(now.epoch(), anchors)) {
        return false;
      }
      anchor = now;
      journal = new JournalReader(io, superBlock, now);
    }
  }

  /** Returns false at another writer's batch. */
  private boolean readSameWriter() throws IOException {
    List<Map<Integer, MetadataObject>> changes = new ArrayList<>();
    try {
      return journal.readSameWriter(changes::add);
    } finally {
      io.device().refresh();
      metadata.inJournal(journal.data());
      take(changes); // even if a later batch is unreadable, since these are not read again
    }
  }

  /**
   * Whether the missing next batch really is the journal's end. It is not if the writer has
   * truncated and overwritten it. Nor is it if the history has changed, which shows in an older
   * anchor or the loss of the last batch read.
   */
  private boolean isAtTheEnd(Anchor now) throws IOException {
    return now.firstBatch() <= journal.nextBatch()
        && now.version() >= anchor.version()
        && journal.lastIsThere()
        && !metadata.isStale();
  }

  /**
   * Whether a writer whose batch or anchor is at this mount's position began with this mount's
   * state. One with another history has overwritten the last batch or anchor that was read. The
   * exception is a repair, which changes the slots and restarts the ring at its first sector.
   */
  private boolean isContinuedBy(long epoch, List<Anchor> anchors) throws IOException {
    return epoch > journal.epoch()
        && journal.nextSector() != 0
        && (journal.hasRead() ? journal.lastIsThere() : anchors.contains(anchor))
        && !metadata.isStale();
  }

  private void take(List<Map<Integer, MetadataObject>> changes) throws IOException {
    if (changes.isEmpty()) {
      return;
    }
    metadata.alter(now -> {
      changes.forEach(now::apply);
      return null;
    });
    try {
      for (int i = 0; spare != null && i < changes.size(); i++) {
        spare.follow(changes.get(i));
      }
    } catch (PfsException | IllegalStateException e) {
      abandonSpare(e);
    }
  }
}
