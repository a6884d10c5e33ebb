package io.polarj.engine.lsm.block;

import io.polarj.engine.codec.Varint;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The description of an extent in the manifest: all numbers as varints, then the keys.
 *
 * @param run orders the runs of L0: the id of the memtable that the extent was flushed from
 * @param records includes the tombstones
 * @param withHeaders the records whose version header could not be cleared yet
 * @param rawBytes the keys and values before encoding and compression
 * @param blockBytes the compressed blocks
 * @param indexBytes the {@link ExtentIndex}, which follows them unless they are cold
 * @param object the digest of the cold object that has the blocks, or else empty
 */
@SuppressWarnings("ArrayRecordComponent")
public record ExtentInfo(
    long run,
    int records,
    int tombstones,
    int withHeaders,
    long rawBytes,
    int blockBytes,
    int indexBytes,
    byte[] firstKey,
    byte[] lastKey,
    byte[] object) {

  public byte[] encode() {
    ByteBuffer out =
        ByteBuffer.allocate(
            10 * Varint.MAX_BYTES + firstKey.length + lastKey.length + object.length);
    LongStream.of(run, records, tombstones, withHeaders, rawBytes, blockBytes, indexBytes)
        .forEach(number -> Varint.put(out, number));
    Keys.write(out, firstKey);
    Keys.write(out, lastKey);
    Keys.write(out, object);
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Throws {@code BufferUnderflowException} if the bytes are malformed. */
  public static ExtentInfo decode(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    return new ExtentInfo(
        Varint.get(in),
        Varint.get(in, Integer.MAX_VALUE),
        Varint.get(in, Integer.MAX_VALUE),
        Varint.get(in, Integer.MAX_VALUE),
        Varint.get(in),
        Varint.get(in, Integer.MAX_VALUE),
        Varint.get(in, Integer.MAX_VALUE),
        Keys.read(in),
        Keys.read(in),
        Keys.read(in));
  }

  public boolean isCold() {
    return object.length > 0;
  }

  public long coldBytes() {
    return isCold() ? blockBytes : 0;
  }

  public long bytes() {
    return (long) blockBytes + indexBytes;
  }
}
