package io.polarj.engine.lsm.block;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.polarj.engine.codec.Varint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Decompresses the start of a block that holds one long record, and reads no more of the block than
 * that needs. The two frames of such a block are simply its consecutive parts. A cut frame's
 * checksum is not verified, so the source must have checksums of its own.
 */
@NullMarked
public final class BlockPrefix {
  /** A reader that wants more of the value reads the whole block. */
  public static final int MAX_VALUE_BYTES = 64 << 10;

  /** The block's header and its key. */
  private static final int MAX_BYTES_BEFORE_VALUE = Block.MAX_BYTES;

  private BlockPrefix() {}

  /**
   * Returns the block up to at least {@code valueBytes} of its value. A block that was cut is too
   * large for the {@link BlockCache}. Throws {@code IllegalArgumentException} if it is damaged.
   */
  public static byte[] read(BlockSource source, int offset, int length, int valueBytes) {
    ByteBuffer lengths =
        ByteBuffer.wrap(source.read(offset, Math.min(length, 2 * Varint.MAX_BYTES)));
    try {
      Varint.get(lengths);
      Varint.get(lengths);
      InputStream frames = new Stored(source, offset + lengths.position(), offset + length);
      try (InputStream content = new ZstdInputStreamNoFinalizer(frames)) {
        return content.readNBytes(MAX_BYTES_BEFORE_VALUE + 1 + valueBytes);
      }
    } catch (IOException | BufferUnderflowException e) {
      throw new IllegalArgumentException(e.toString(), e);
    }
  }

  private static final class Stored extends InputStream {
    private static final int STEP_BYTES = 16 << 10;

    private final BlockSource source;
    private final int end;
    private int position;

    Stored(BlockSource source, int position, int end) {
      this.source = source;
      this.position = position;
      this.end = end;
    }

    @Override
    public int read() {
      return position == end ? -1 : source.read(position++, 1)[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
      if (position == end) {
        return -1;
      }
      int count = Math.min(Math.min(length, STEP_BYTES), end - position);
      System.arraycopy(source.read(position, count), 0, target, offset, count);
      position += count;
      return count;
    }
  }
}
