package io.polarj.pfs.volume;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.journal.JournalReader;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps a read-only mount current by tailing the journal. It reloads from the metadata slots if the
 * writer has truncated unread batches, if there is a new writer, or if the volume has been restored
 * from a snapshot. Used by one thread at a time.
 */
final class JournalFollower {
  private final VolumeLoader loader;
  private final VolumeMetadata metadata;
  private final VolumeDevice device;
  private VolumeLoader.Loaded loaded;

  JournalFollower(
      VolumeLoader loader,
      VolumeLoader.Loaded loaded,
      VolumeMetadata metadata,
      VolumeDevice device) {
    this.device = device;
    this.loader = loader;
    this.loaded = loaded;
    this.metadata = metadata;
  }

  /**
   * Applies the writer's durable changes. The device is refreshed between reading and publishing
   * them, so that a file's new blocks never show their earlier content (INV-PFS-3).
   */
  void follow() throws IOException {
    if (metadata.isStale() || !readJournal()) {
      metadata.markStale(); // stays set if the load fails
      loaded = loader.load();
      device.refresh();
      metadata.inJournal(loaded.journal().data());
      metadata.replace(loaded.namespace(), null);
    }
  }

  /** Returns false if the journal does not continue from this mount's position. */
  private boolean readJournal() throws IOException {
    JournalReader journal = loaded.journal();
    List<Map<Integer, MetadataObject>> changes = new ArrayList<>();
    boolean sameWriter;
    try {
      try {
        sameWriter = journal.readSameWriter(changes::add);
      } finally {
        device.refresh();
        metadata.inJournal(journal.data());
        take(changes); // even if a later batch is unreadable, since these are not read again
      }
    } catch (MalformedMessageException e) {
      return false; // probably overwritten during the read; the reload detects real damage
    }
    return sameWriter && isAtTheEnd(journal) && !metadata.isStale();
  }

  /**
   * Whether the missing next batch really is the journal's end. It is not if the writer has
   * truncated and overwritten it. Nor is it if the history has changed, which shows in an older
   * anchor, another writer's anchor, or the loss of the last batch read.
   */
  private boolean isAtTheEnd(JournalReader journal) throws IOException {
    Anchor began = loaded.anchor();
    Anchor now = loader.readAnchor(loaded.superBlock());
    return now.firstBatch() <= journal.nextBatch()
        && now.epoch() == began.epoch()
        && now.version() >= began.version()
        && journal.lastIsThere();
  }

  private void take(List<Map<Integer, MetadataObject>> changes) throws IOException {
    if (!changes.isEmpty()) {
      metadata.alter(now -> {
        changes.forEach(now::apply);
        return null;
      });
    }
  }
}
