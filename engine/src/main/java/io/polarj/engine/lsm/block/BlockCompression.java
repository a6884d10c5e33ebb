package io.polarj.engine.lsm.block;

import io.polarj.engine.codec.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Compresses the blocks of one writer. Not thread-safe.
 *
 * <p>Rows begin with fields of fixed width, which resemble the same fields of other rows more than
 * their neighbours. These <i>heads</i> are therefore transposed: the first bytes of all rows, then
 * the second bytes, and so on. The rest, mostly text, gets a frame and thus an entropy code of its
 * own. A value that is shorter than a head belongs to the rest.
 *
 * <pre>
 * varint bytes of a head
 * varint length, frame: the block up to its values, and the heads
 * the remaining bytes, if any: a frame with the rest of the values
 * </pre>
 */
public final class BlockCompression {
  private static final int LEVEL = 3;

  /** It finds fewer short matches, which only cost space in random digits and identifiers. */
  private static final int FAST_LEVEL = 1;

  /** The better level for the rest of the values is chosen again after this many blocks. */
  private static final int BLOCKS_PER_TRIAL = 32;

  private final int headBytes;
  private int restLevel;
  private int blocks;

  public BlockCompression(int headBytes) {
    this.headBytes = headBytes;
  }

  public byte[] compress(byte[] block) {
    Block records = new Block(block);
    int[] offsets = records.valueOffsets();
    int rows = rowsWithHeads(offsets, headBytes);
    byte[] first = Arrays.copyOf(block, offsets[0] + rows * headBytes);
    byte[] rest = new byte[block.length - first.length];
    int row = 0;
    int restEnd = 0;
    for (int record = 0; record < records.count(); record++) {
      int at = offsets[record];
      if (offsets[record + 1] - at >= headBytes) {
        for (int i = 0, column = offsets[0] + row++; i < headBytes; i++, column += rows) {
          first[column] = block[at++];
        }
      }
      System.arraycopy(block, at, rest, restEnd, offsets[record + 1] - at);
      restEnd += offsets[record + 1] - at;
    }
    return join(Frames.compress(first, LEVEL), compressRest(rest));
  }

  private static int rowsWithHeads(int[] offsets, int headBytes) {
    int rows = 0;
    for (int record = 0; record + 1 < offsets.length; record++) {
      rows += offsets[record + 1] - offsets[record] >= headBytes ? 1 : 0;
    }
    return rows;
  }

  private byte[] compressRest(byte[] rest) {
    if (rest.length == 0) {
      return rest;
    }
    if (blocks++ % BLOCKS_PER_TRIAL != 0) {
      return Frames.compress(rest, restLevel);
    }
    byte[] usual = Frames.compress(rest, LEVEL);
    byte[] fast = Frames.compress(rest, FAST_LEVEL);
    restLevel = fast.length <= usual.length ? FAST_LEVEL : LEVEL;
    return restLevel == FAST_LEVEL ? fast : usual;
  }

  private byte[] join(byte[] first, byte[] rest) {
    ByteBuffer out = ByteBuffer.allocate(2 * Varint.MAX_BYTES + first.length + rest.length);
    Varint.put(out, headBytes);
    Keys.write(out, first);
    out.put(rest);
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Throws {@code IllegalArgumentException} if the bytes are damaged. */
  public static byte[] decompress(byte[] stored) {
    try {
      ByteBuffer in = ByteBuffer.wrap(stored);
      int headBytes = Varint.get(in, Integer.MAX_VALUE);
      byte[] first = Frames.decompress(Keys.read(in));
      byte[] rest = Arrays.copyOfRange(stored, in.position(), stored.length);
      return interleave(headBytes, first, rest.length == 0 ? rest : Frames.decompress(rest));
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("its parts do not fit together", e);
    }
  }

  private static byte[] interleave(int headBytes, byte[] first, byte[] rest) {
    byte[] block = Arrays.copyOf(first, first.length + rest.length);
    int[] offsets = new Block(block).valueOffsets();
    int rows = rowsWithHeads(offsets, headBytes);
    if (first.length != offsets[0] + rows * headBytes) {
      throw new IllegalArgumentException("its heads do not have " + headBytes + " bytes");
    }
    int row = 0;
    int restStart = 0;
    for (int record = 0; record + 1 < offsets.length; record++) {
      int at = offsets[record];
      if (offsets[record + 1] - at >= headBytes) {
        for (int i = 0, column = offsets[0] + row++; i < headBytes; i++, column += rows) {
          block[at++] = first[column];
        }
      }
      System.arraycopy(rest, restStart, block, at, offsets[record + 1] - at);
      restStart += offsets[record + 1] - at;
    }
    return block;
  }
}
