package io.polarj.engine.lsm.block;

import io.polarj.engine.codec.Varint;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The block index and the Bloom filter of an extent. Immutable.
 *
 * <pre>
 * varint blocks, each {varint compressed bytes, varint records, varint key bytes, last key}
 * varint bytes of the filter, the filter
 * </pre>
 */
public final class ExtentIndex {
  /** Estimates of the heap that is needed in addition to the encoded bytes. */
  private static final int FIXED_HEAP_BYTES = 160;

  private static final int HEAP_BYTES_PER_BLOCK = 28;

  private final int heapBytes;
  private final byte[][] lastKeys;

  /** For each block, and for the end of the last: the bytes and the records before it. */
  private final int[] offsets;

  private final int[] recordsBefore;
  private final BloomFilter filter;

  /** Collects the index while the blocks are written. Not thread-safe. */
  public static final class Builder {
    private final ByteArrayOutputStream entries = new ByteArrayOutputStream();
    private int blocks;

    public void addBlock(int compressedBytes, int records, byte[] lastKey) {
      ByteBuffer entry = ByteBuffer.allocate(3 * Varint.MAX_BYTES + lastKey.length);
      Varint.put(entry, compressedBytes);
      Varint.put(entry, records);
      Keys.write(entry, lastKey);
      entries.write(entry.array(), 0, entry.position());
      blocks++;
    }

    /** An upper bound on the size, without the filter. */
    public int bytes() {
      return entries.size() + 2 * Varint.MAX_BYTES;
    }

    public byte[] encode(BloomFilter filter) {
      ByteBuffer out = ByteBuffer.allocate(bytes() + filter.bytes().length);
      Varint.put(out, blocks);
      out.put(entries.toByteArray());
      Keys.write(out, filter.bytes());
      return Arrays.copyOf(out.array(), out.position());
    }
  }

  /** Throws {@code BufferUnderflowException} if the bytes are malformed. */
  public ExtentIndex(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    int blocks = Varint.get(in, encoded.length);
    heapBytes = encoded.length + FIXED_HEAP_BYTES + blocks * HEAP_BYTES_PER_BLOCK;
    lastKeys = new byte[blocks][];
    offsets = new int[blocks + 1];
    recordsBefore = new int[blocks + 1];
    for (int i = 0; i < blocks; i++) {
      offsets[i + 1] = offsets[i] + Varint.get(in, Integer.MAX_VALUE - offsets[i]);
      recordsBefore[i + 1] = recordsBefore[i] + Varint.get(in, Block.MAX_BYTES);
      lastKeys[i] = Keys.read(in);
    }
    filter = new BloomFilter(Keys.read(in));
  }

  public int blocks() {
    return lastKeys.length;
  }

  /** The first block with a key of at least this one, or the number of blocks. */
  public int blockFrom(byte[] key) {
    int found = Arrays.binarySearch(lastKeys, key, Keys::compare);
    return found >= 0 ? found : -found - 1;
  }

  public byte[] lastKey(int block) {
    return lastKeys[block];
  }

  public int offset(int block) {
    return offsets[block];
  }

  public int recordsBefore(int block) {
    return recordsBefore[block];
  }

  public BloomFilter filter() {
    return filter;
  }

  int heapBytes() {
    return heapBytes;
  }
}
