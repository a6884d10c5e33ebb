package io.polarj.pfs.volume.journal;

import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Transactions that were committed together, as they are stored in the journal's ring. A batch
 * takes whole sectors and is never modified. The layout is {u64 magic, u64 volume ID, u64 number,
 * u64 epoch, u32 sectors, u32 transactions, u32 body bytes, u32 crc32c computed with this field as
 * zero}, then per transaction {u32 images, per image a u32 object number and 256 bytes}, then {u32
 * count, that many {@link DataImage}s}.
 *
 * <p>Numbers are consecutive, so the journal ends where there is no valid batch with the next
 * number. A batch without transactions means that the next one is at the start of the ring.
 */
record Batch(
    long number,
    long epoch,
    int sectors,
    List<NavigableMap<Integer, MetadataObject>> changes,
    DataImages data) {
  private static final int HEADER_BYTES = 48;
  private static final int DATA_COUNT_BYTES = 4;

  /** The size of a batch without transactions and data. */
  static final int EMPTY_BYTES = HEADER_BYTES + DATA_COUNT_BYTES;

  private static final int CRC_AT = 44;
  private static final long MAGIC = 0x324C4E4A53465049L;

  /** The magic number up to format 4, whose batches end after the transactions. */
  private static final long MAGIC_WITHOUT_DATA = 0x314C4E4A53465049L;

  private static final int IMAGE_BYTES = 4 + MetadataObject.BYTES;

  /** Body bytes that a transaction takes. */
  static int bytesOf(Map<Integer, MetadataObject> change) {
    return 4 + change.size() * IMAGE_BYTES;
  }

  /** How many images a transaction of that size has. */
  static int imagesIn(int bytes) {
    return (bytes - 4) / IMAGE_BYTES;
  }

  static int sectorsFor(List<NavigableMap<Integer, MetadataObject>> changes, DataImages data) {
    return Math.ceilDiv(HEADER_BYTES + bodyBytes(changes, data), VolumeLayout.SECTOR);
  }

  private static int bodyBytes(
      List<NavigableMap<Integer, MetadataObject>> changes, DataImages data) {
    int body = DATA_COUNT_BYTES;
    for (Map<Integer, MetadataObject> change : changes) {
      body += bytesOf(change);
    }
    for (DataImage image : data.images()) {
      body += image.encodedBytes();
    }
    return body;
  }

  static byte[] encode(
      long volumeId,
      long number,
      long epoch,
      List<NavigableMap<Integer, MetadataObject>> changes,
      DataImages data) {
    int body = bodyBytes(changes, data);
    int sectors = sectorsFor(changes, data);
    MessageWriter out = new MessageWriter(sectors * VolumeLayout.SECTOR);
    out.putLong(MAGIC).putLong(volumeId).putLong(number).putLong(epoch);
    out.putInt(sectors).putInt(changes.size()).putInt(body).putInt(0);
    for (Map<Integer, MetadataObject> change : changes) {
      out.putInt(change.size());
      for (Map.Entry<Integer, MetadataObject> image : change.entrySet()) {
        out.putInt(image.getKey()).putRaw(image.getValue().encode(), 0, MetadataObject.BYTES);
      }
    }
    out.putInt(data.images().size());
    data.images().forEach(image -> image.encode(out));
    out.setInt(CRC_AT, Hashes.crc32c(out.array(), 0, out.length()));
    return Arrays.copyOf(out.array(), sectors * VolumeLayout.SECTOR);
  }

  /**
   * The length in sectors of the batch that starts with this sector, or 0 if it is not batch {@code
   * number}.
   */
  static int sectorsOf(byte[] first, long volumeId, long number) {
    MessageReader in = new MessageReader(first);
    if (!isMagic(in.getLong()) || in.getLong() != volumeId || in.getLong() != number) {
      return 0;
    }
    in.getLong(); // epoch
    int sectors = in.getInt();
    return sectors > 0 && sectors <= JournalWriter.MAX_BATCH_SECTORS ? sectors : 0;
  }

  /** The batch number in a first sector, or 0 if it has no batch header. */
  static long numberIn(byte[] first, long volumeId) {
    MessageReader in = new MessageReader(first);
    return isMagic(in.getLong()) && in.getLong() == volumeId ? in.getLong() : 0;
  }

  private static boolean isMagic(long value) {
    return value == MAGIC || value == MAGIC_WITHOUT_DATA;
  }

  /** The epoch in the first sector of a batch. */
  static long epochIn(byte[] first) {
    MessageReader in = new MessageReader(first);
    in.getRaw(24); // magic, volume id, number
    return in.getLong();
  }

  /** Returns null if the bytes are not that batch, or if it is torn. */
  static Batch decode(byte[] bytes, long volumeId, long number) {
    int sectors = sectorsOf(bytes, volumeId, number);
    if (sectors == 0 || bytes.length != sectors * VolumeLayout.SECTOR) {
      return null;
    }
    MessageReader in = new MessageReader(bytes);
    boolean withData = in.getLong() == MAGIC;
    in.getRaw(16);
    long epoch = in.getLong();
    in.getRaw(4);
    int count = in.getInt();
    int body = in.getInt();
    int crc = in.getInt();
    if (body < 0 || body > bytes.length - HEADER_BYTES) {
      return null;
    }
    byte[] checked = Arrays.copyOf(bytes, HEADER_BYTES + body);
    Arrays.fill(checked, CRC_AT, CRC_AT + 4, (byte) 0);
    if (crc != Hashes.crc32c(checked, 0, checked.length)) {
      return null;
    }
    List<NavigableMap<Integer, MetadataObject>> changes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      NavigableMap<Integer, MetadataObject> change = new TreeMap<>();
      int images = in.getCount(IMAGE_BYTES);
      for (int j = 0; j < images; j++) {
        int objectNo = in.getInt();
        change.put(objectNo, MetadataObject.decode(in.getRaw(MetadataObject.BYTES), 0));
      }
      changes.add(change);
    }
    DataImages data = withData ? data(in) : DataImages.NONE;
    if (in.position() != HEADER_BYTES + body) {
      throw new MalformedMessageException("journal batch " + number + " has a wrong length");
    }
    return new Batch(number, epoch, sectors, changes, data);
  }

  private static DataImages data(MessageReader in) {
    int count = in.getCount(DataImage.HEADER_BYTES);
    List<DataImage> images = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      images.add(DataImage.decode(in));
    }
    return count == 0 ? DataImages.NONE : new DataImages(images);
  }

  /** Whether this batch marks a wrap-around to the start of the ring. */
  boolean wrapsAround() {
    return changes.isEmpty();
  }
}
