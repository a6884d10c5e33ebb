package io.polarj.pfs.volume.journal;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds every valid batch in the journal's ring by its header, number and checksum, regardless of
 * the anchor. Used by fsck, and when an anchor is lost.
 */
public final class JournalScan {
  /** A batch with its transactions and data. */
  public record Found(long number, List<Map<Integer, MetadataObject>> changes, DataImages data) {}

  private static final int PIECE_BYTES = 1 << 20;

  private JournalScan() {}

  /** The number of the newest batch; 0 when there is none. */
  public static long newest(DeviceIo io, SuperBlock superBlock) throws IOException {
    NavigableMap<Long, Found> batches = read(io, superBlock);
    return batches.isEmpty() ? 0 : batches.lastKey();
  }

  /** Returns the batches by number. */
  public static NavigableMap<Long, Found> read(DeviceIo io, SuperBlock superBlock)
      throws IOException {
    VolumeLayout layout = superBlock.layout();
    byte[] ring = new byte[(int) layout.journalBytes()];
    for (int at = 0; at < ring.length; at += PIECE_BYTES) {
      int bytes = Math.min(PIECE_BYTES, ring.length - at);
      System.arraycopy(io.readBytes(layout.journalOffset() + at, bytes), 0, ring, at, bytes);
    }
    NavigableMap<Long, Found> batches = new TreeMap<>();
    for (int at = 0; at < ring.length; at += VolumeLayout.SECTOR) {
      Batch batch = batchAt(ring, at, superBlock.volumeId());
      if (batch != null) {
        batches.put(
            batch.number(), new Found(batch.number(), List.copyOf(batch.changes()), batch.data()));
      }
    }
    return batches;
  }

  private static Batch batchAt(byte[] ring, int at, long volumeId) {
    byte[] first = Arrays.copyOfRange(ring, at, at + VolumeLayout.SECTOR);
    long number = Batch.numberIn(first, volumeId);
    int sectors = number == 0 ? 0 : Batch.sectorsOf(first, volumeId, number);
    int end = at + sectors * VolumeLayout.SECTOR;
    if (sectors == 0 || end > ring.length) {
      return null;
    }
    try {
      return Batch.decode(Arrays.copyOfRange(ring, at, end), volumeId, number);
    } catch (MalformedMessageException damaged) {
      return null;
    }
  }
}
