package io.polarj.storage.disk;

import io.polarj.platform.Hashes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * CRC32C. Metadata checksums are salted with the disk's random ID, which user data cannot contain.
 * Neither a block of another disk nor a user's page that imitates a log can therefore pass as this
 * disk's metadata.
 */
public final class Checksum {
  private Checksum() {}

  public static int of(byte[] bytes, int offset, int count) {
    return Hashes.crc32c(bytes, offset, count);
  }

  /** Checksums {@code count} bytes from {@code offset}, leaving the buffer's position unchanged. */
  public static int of(ByteBuffer buffer, int offset, int count) {
    return Hashes.crc32c(buffer.slice(offset, count));
  }

  /** Checksums the disk ID followed by the bytes. */
  public static int salted(long diskId, ByteBuffer buffer, int offset, int count) {
    CRC32C crc = new CRC32C();
    crc.update(salt(diskId));
    crc.update(buffer.slice(offset, count));
    return (int) crc.getValue();
  }

  private static byte[] salt(long diskId) {
    return ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(diskId).array();
  }
}
