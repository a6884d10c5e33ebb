package io.polarj.pfs.volume.journal;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads the journal forward from a position, for replay at mount and for read-only mounts. The
 * read-ahead grows with the data found, so a poll of an unchanged journal costs one sector and a
 * long replay few requests. Not thread-safe.
 *
 * <p>Batch numbers repeat after a restore from a snapshot, but epochs do not, because the next
 * writer gets a new one. An epoch and a number therefore identify a batch.
 */
public final class JournalReader {
  private static final int MAX_READ_AHEAD_SECTORS = 256;
  private static final byte[] NOTHING = {};

  private final DeviceIo io;
  private final SuperBlock superBlock;
  private long nextBatch;
  private long nextSector;
  private long epoch;

  /** The writer that follows the last batch read, if {@link #continueWith} has named one. */
  private long nextWriter;

  /** The position of the last batch read, or -1. */
  private long lastSector = -1;

  /** The read-ahead buffer, which starts at sector {@code aheadFrom} of the ring. */
  private byte[] ahead = NOTHING;

  private long aheadFrom;

  private DataImages data = DataImages.NONE;

  /** Starts at the anchor's position. */
  public JournalReader(DeviceIo io, SuperBlock superBlock, Anchor anchor) {
    this.io = io;
    this.superBlock = superBlock;
    this.nextBatch = anchor.firstBatch();
    this.nextSector = anchor.firstSector();
    this.epoch = anchor.epoch();
  }

  /** Whether the last batch read is still in the journal. */
  public boolean lastIsThere() throws IOException {
    if (lastSector < 0) {
      return true;
    }
    byte[] first = io.readBytes(offset(lastSector), VolumeLayout.SECTOR);
    return Batch.sectorsOf(first, superBlock.volumeId(), nextBatch - 1) > 0
        && Batch.epochIn(first) == epoch;
  }

  public boolean hasRead() {
    return lastSector >= 0;
  }

  /** The epoch of the last batch read, or else of the anchor. */
  public long epoch() {
    return epoch;
  }

  /** The epoch of the next batch, or -1 if there is none. */
  public long nextEpoch() throws IOException {
    Batch batch = newest();
    return batch == null ? -1 : batch.epoch();
  }

  /** Lets {@link #readSameWriter} read the batches of a later writer. */
  public void continueWith(long laterEpoch) {
    nextWriter = laterEpoch;
  }

  public long nextBatch() {
    return nextBatch;
  }

  public long nextSector() {
    return nextSector;
  }

  /** The data of the newest batch read. It is the same object until a newer batch is read. */
  public DataImages data() {
    return data;
  }

  /** Passes the transactions of all available batches to the sink. */
  public void readAll(Consumer<Map<Integer, MetadataObject>> sink) throws IOException {
    ahead = NOTHING;
    for (Batch batch = newest(); batch != null; batch = newest()) {
      pass(batch, sink);
    }
  }

  /**
   * Like {@link #readAll}, but stops and returns false at another writer's batch. That writer may
   * not have started from the state that was read.
   */
  public boolean readSameWriter(Consumer<Map<Integer, MetadataObject>> sink) throws IOException {
    ahead = NOTHING;
    Batch batch = newest();
    while (batch != null && batch.epoch() == Math.max(epoch, nextWriter)) {
      pass(batch, sink);
      batch = newest();
    }
    return batch == null;
  }

  private void pass(Batch batch, Consumer<Map<Integer, MetadataObject>> sink) {
    batch.changes().forEach(sink);
    epoch = batch.epoch();
    lastSector = nextSector;
    nextBatch++;
    nextSector += batch.sectors();
    if (!batch.wrapsAround()) {
      data = batch.data();
    }
    if (batch.wrapsAround() || nextSector == ringSectors()) {
      nextSector = 0;
      ahead = NOTHING; // the buffered sectors are from the previous lap
    }
  }

  private long ringSectors() {
    return superBlock.layout().journalBytes() / VolumeLayout.SECTOR;
  }

  private long offset(long sector) {
    return superBlock.layout().journalOffset() + sector * VolumeLayout.SECTOR;
  }

  /** The next batch, or null. Rereads if necessary, since the read-ahead may predate the batch. */
  private Batch newest() throws IOException {
    Batch batch = read();
    if (batch == null && nextSector != aheadFrom) {
      ahead = NOTHING;
      batch = read();
    }
    return batch;
  }

  private Batch read() throws IOException {
    int sectors = Batch.sectorsOf(next(1), superBlock.volumeId(), nextBatch);
    if (sectors == 0 || nextSector + sectors > ringSectors()) {
      return null;
    }
    return Batch.decode(next(sectors), superBlock.volumeId(), nextBatch);
  }

  /** Returns the next sectors of the ring. Each device read doubles the read-ahead. */
  private byte[] next(int sectors) throws IOException {
    int known = ahead.length / VolumeLayout.SECTOR;
    if (nextSector < aheadFrom || nextSector + sectors > aheadFrom + known) {
      long wanted = Math.max(sectors, Math.min(2 * known, MAX_READ_AHEAD_SECTORS));
      int count = (int) Math.min(wanted, ringSectors() - nextSector);
      ahead = io.readBytes(offset(nextSector), count * VolumeLayout.SECTOR);
      aheadFrom = nextSector;
    }
    int at = (int) (nextSector - aheadFrom) * VolumeLayout.SECTOR;
    return Arrays.copyOfRange(ahead, at, at + sectors * VolumeLayout.SECTOR);
  }
}
