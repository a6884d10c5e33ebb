package io.polarj.logstore.sim;

import io.polarj.logstore.page.PageChange;
import io.polarj.logstore.page.PageFormat;
import io.polarj.logstore.protocol.Batch;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A miniature of the engine's redo and pages. A page holds a hash of its changes, so a change that
 * is lost, repeated or reordered shows.
 *
 * <pre>
 * page:   u32 crc32c | u32 0 | u64 page ID | u64 LSN | u64 hash
 * record: u64 kind | u64 end LSN of its group | u64 page or space ID | u64 value; kind 0 is padding
 * </pre>
 */
final class ModelFormat implements PageFormat {
  static final ModelFormat INSTANCE = new ModelFormat();
  static final int RECORD_BYTES = 32;
  static final long INIT = 1;
  static final long UPDATE = 2;
  static final long DROP = 3;

  static long pageId(int spaceId, int pageNo) {
    return (long) spaceId << 32 | pageNo;
  }

  static byte[] emptyPage(long pageId) {
    byte[] page = ByteBuffer.allocate(INSTANCE.pageBytes()).putLong(8, pageId).array();
    INSTANCE.seal(page);
    return page;
  }

  static long mix(long hash, long value) {
    return (hash + value) * 0x9E3779B97F4A7C15L + 1;
  }

  static long hash(byte[] page) {
    return ByteBuffer.wrap(page).getLong(24);
  }

  @Override
  public int pageBytes() {
    return 32;
  }

  @Override
  public int spaceId(long pageId) {
    return (int) (pageId >>> 32);
  }

  @Override
  public void parse(Batch batch, Visitor visitor) {
    ByteBuffer in = ByteBuffer.wrap(batch.redo());
    for (int at = 0; at < in.limit() && in.getLong(at) != 0; at += RECORD_BYTES) {
      long kind = in.getLong(at);
      long id = in.getLong(at + 16);
      if (kind == DROP) {
        visitor.drop((int) id);
      } else if (kind == INIT || kind == UPDATE) {
        visitor.change(
            new PageChange(id, in.getLong(at + 8), kind == INIT, batch.redo(), at + 24, 8));
      } else {
        throw new IllegalArgumentException("unknown record kind " + kind);
      }
    }
  }

  @Override
  public void apply(byte[] page, PageChange change) {
    long value = ByteBuffer.wrap(change.redo()).getLong(change.offset());
    long hash = mix(change.initializes() ? 0 : hash(page), value);
    ByteBuffer.wrap(page)
        .putLong(8, change.pageId())
        .putLong(16, change.endLsn())
        .putLong(24, hash);
  }

  @Override
  public long lsn(byte[] page) {
    return ByteBuffer.wrap(page).getLong(16);
  }

  @Override
  public void seal(byte[] page) {
    ByteBuffer.wrap(page).putInt(0, checksum(page));
  }

  @Override
  public boolean isValid(byte[] page, long pageId) {
    ByteBuffer in = ByteBuffer.wrap(page);
    return page.length == pageBytes() && in.getInt(0) == checksum(page) && in.getLong(8) == pageId;
  }

  private static int checksum(byte[] page) {
    CRC32C crc = new CRC32C();
    crc.update(page, 4, page.length - 4);
    return (int) crc.getValue();
  }
}
