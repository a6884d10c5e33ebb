package io.polarj.pfs.volume.journal;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;

/**
 * The whole sectors of a small append: {u64 inode, u64 file offset, u64 volume offset, u32 length,
 * the bytes}.
 */
public record DataImage(long inode, long fileOffset, long volumeOffset, byte[] bytes) {
  static final int HEADER_BYTES = 28;

  int encodedBytes() {
    return HEADER_BYTES + bytes.length;
  }

  void encode(MessageWriter out) {
    out.putLong(inode).putLong(fileOffset).putLong(volumeOffset).putInt(bytes.length);
    out.putRaw(bytes, 0, bytes.length);
  }

  static DataImage decode(MessageReader in) {
    long inode = in.getLong();
    long fileOffset = in.getLong();
    long volumeOffset = in.getLong();
    int bytes = in.getInt();
    if (bytes < 0 || bytes > in.remaining()) {
      throw new MalformedMessageException("data of " + bytes + " bytes in the journal");
    }
    return new DataImage(inode, fileOffset, volumeOffset, in.getRaw(bytes));
  }
}
