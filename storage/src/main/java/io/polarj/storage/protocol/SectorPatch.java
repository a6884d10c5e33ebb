package io.polarj.storage.protocol;

import static io.polarj.storage.protocol.StorageLimits.SECTOR_BYTES;

import io.polarj.platform.Hashes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The short form of a write, as FORMAT.md describes it. It omits the sectors that the chunk already
 * has, and the zeros at the end of its last changed sector. The changed sectors are replaced whole,
 * so applying a patch reads nothing and repairs a torn write like any other entry.
 *
 * <p>Sectors are numbered from the start of the write. Immutable.
 */
public final class SectorPatch {
  /** Enough for the WAL's headers, which would otherwise take a sector of their own. */
  private static final int MIN_SAVED_BYTES = 256;

  /** Consecutive changed sectors, at an offset of the chunk. They are a part of {@code source}. */
  public record Run(long offset, byte[] source, int from, int length) {
    public Run(long offset, byte[] bytes) {
      this(offset, bytes, 0, bytes.length);
    }

    public byte[] bytes() {
      return Arrays.copyOfRange(source, from, from + length);
    }
  }

  /** The content to which a patch is about to be applied. */
  @FunctionalInterface
  public interface Base {
    boolean hasSector(long offset, int crc);
  }

  private final byte[] encoded;
  private final int sectors;
  private final BitSet unchanged;

  private SectorPatch(byte[] encoded, int sectors, BitSet unchanged) {
    this.encoded = encoded;
    this.sectors = sectors;
    this.unchanged = unchanged;
  }

  /**
   * Encodes a write of the whole buffer. Returns null if a patch would be empty or save too little.
   */
  public static byte[] encode(ByteBuffer source, BitSet unchanged) {
    int sectors = source.limit() / SECTOR_BYTES;
    int last = unchanged.previousClearBit(sectors - 1);
    if (last < 0) {
      return null;
    }
    int size = untrimmedBytes(sectors, unchanged) - trailingZeros(sector(source, last));
    if (size > source.limit() - MIN_SAVED_BYTES) {
      return null;
    }
    byte[] encoded = new byte[size];
    ByteBuffer out = littleEndian(encoded);
    out.putShort((short) sectors).put(unchanged.toByteArray()).position(checksumsAt(sectors));
    for (int s = unchanged.nextSetBit(0); s >= 0; s = unchanged.nextSetBit(s + 1)) {
      out.putInt(Hashes.crc32c(sector(source, s)));
    }
    for (int s = unchanged.nextClearBit(0); s < sectors; s = unchanged.nextClearBit(s + 1)) {
      out.put(sector(source, s).limit(Math.min(SECTOR_BYTES, out.remaining())));
    }
    return encoded;
  }

  /** Throws IllegalArgumentException if the bytes are malformed. Does not copy them. */
  public static SectorPatch decode(byte[] encoded) {
    int size = encoded.length;
    int sectors = size < Short.BYTES ? 0 : littleEndian(encoded).getShort();
    int length = sectors * SECTOR_BYTES;
    if (size < length && length <= StorageLimits.MAX_WRITE_BYTES) {
      BitSet unchanged =
          BitSet.valueOf(Arrays.copyOfRange(encoded, Short.BYTES, checksumsAt(sectors)));
      int zeros = untrimmedBytes(sectors, unchanged) - size;
      if (unchanged.length() <= sectors
          && unchanged.cardinality() < sectors
          && zeros >= 0
          && zeros <= SECTOR_BYTES) {
        return new SectorPatch(encoded, sectors, unchanged);
      }
    }
    throw new IllegalArgumentException("a patch of " + sectors + " sectors in " + size + " bytes");
  }

  /** The length of the write, including its unchanged sectors. */
  public int length() {
    return sectors * SECTOR_BYTES;
  }

  /** Whether the base has every omitted sector of a write at that offset. */
  public boolean matches(long offset, Base base) {
    ByteBuffer crcs = littleEndian(encoded).position(checksumsAt(sectors));
    for (int s = unchanged.nextSetBit(0); s >= 0; s = unchanged.nextSetBit(s + 1)) {
      if (!base.hasSector(offset + (long) s * SECTOR_BYTES, crcs.getInt())) {
        return false;
      }
    }
    return true;
  }

  /** The changed sectors of a write at that offset. */
  public List<Run> runs(long offset) {
    List<Run> runs = new ArrayList<>(2);
    int at = dataAt(sectors, unchanged);
    int from = unchanged.nextClearBit(0);
    while (from < sectors) {
      int next = unchanged.nextSetBit(from);
      int to = next < 0 ? sectors : next;
      long start = offset + (long) from * SECTOR_BYTES;
      int length = (to - from) * SECTOR_BYTES;
      int whole = at + length <= encoded.length ? length : length - SECTOR_BYTES;
      if (whole > 0) {
        runs.add(new Run(start, encoded, at, whole));
      }
      if (whole < length) {
        // Copying past the end of the array restores the omitted zeros.
        runs.add(new Run(start + whole, Arrays.copyOfRange(encoded, at + whole, at + length)));
      }
      at += length;
      from = unchanged.nextClearBit(to);
    }
    return runs;
  }

  private static int checksumsAt(int sectors) {
    return Short.BYTES + Math.ceilDiv(sectors, Byte.SIZE);
  }

  private static int dataAt(int sectors, BitSet unchanged) {
    return checksumsAt(sectors) + unchanged.cardinality() * Integer.BYTES;
  }

  private static int untrimmedBytes(int sectors, BitSet unchanged) {
    return dataAt(sectors, unchanged) + (sectors - unchanged.cardinality()) * SECTOR_BYTES;
  }

  private static ByteBuffer sector(ByteBuffer source, int sector) {
    return source.slice(sector * SECTOR_BYTES, SECTOR_BYTES);
  }

  private static int trailingZeros(ByteBuffer sector) {
    int end = SECTOR_BYTES;
    while (end > 0 && sector.getLong(end - Long.BYTES) == 0) {
      end -= Long.BYTES;
    }
    return SECTOR_BYTES - end;
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
