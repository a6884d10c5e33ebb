package io.polarj.engine.trx;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.codec.ByteSink;
import io.polarj.engine.codec.Varint;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.ByteDiff;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The bytes that turn one version of a row into another. It does not depend on the row's format.
 * All numbers are {@link Varint}s:
 *
 * <pre>
 * length of the result
 * length of the suffix that moves from the end of the source to the end of the result
 * repeated {bytes skipped, length, new bytes}
 * </pre>
 */
public final class BytePatch {
  private static final int MIN_GAP = 4;
  private static final int INITIAL_BYTES = 16;

  private BytePatch() {}

  public static byte[] between(byte[] source, byte[] result) {
    int suffix = ByteDiff.shiftedSuffix(source, result);
    ByteSink out = new ByteSink(INITIAL_BYTES);
    out.putVarint(result.length);
    out.putVarint(suffix);
    int[] done = {0};
    ByteDiff.ranges(
        source,
        result,
        suffix,
        MIN_GAP,
        (from, to) -> {
          out.putVarint(from - done[0]);
          out.putVarint(to - from);
          out.putAll(result, from, to - from);
          done[0] = to;
        });
    return out.toArray();
  }

  /** Throws {@code Corruption} if the patch is malformed or does not fit the source. */
  public static byte[] apply(byte[] patch, byte[] source) {
    ByteBuffer in = ByteBuffer.wrap(patch);
    try {
      byte[] result = Arrays.copyOf(source, Varint.get(in, BTree.MAX_VALUE_BYTES));
      int suffix = Varint.get(in, Math.min(source.length, result.length));
      int end = result.length;
      System.arraycopy(source, source.length - suffix, result, end - suffix, suffix);
      for (int at = 0; in.hasRemaining(); ) {
        at += Varint.get(in, end - at);
        int length = Varint.get(in, end - at);
        in.get(result, at, length);
        at += length;
      }
      return result;
    } catch (BufferUnderflowException e) {
      throw new EngineException.Corruption(
          "an undo record does not fit its row of " + source.length + " bytes");
    }
  }

  /** Reports the ranges that the patch replaces. Both versions must have the same length. */
  public static void ranges(byte[] patch, ByteDiff.Range ranges) {
    ByteBuffer in = ByteBuffer.wrap(patch);
    int end = Varint.get(in, BTree.MAX_VALUE_BYTES);
    var _ = Varint.get(in, 0); // No suffix moves.
    for (int at = 0; in.hasRemaining(); ) {
      at += Varint.get(in, end - at);
      int length = Varint.get(in, end - at);
      in.position(in.position() + length);
      ranges.accept(at, at + length);
      at += length;
    }
  }

  /** The length of the patch's result. */
  public static int resultLength(byte[] patch) {
    return Varint.get(ByteBuffer.wrap(patch), BTree.MAX_VALUE_BYTES);
  }

  /**
   * Returns as much of the result, up to {@code maxBytes}, as follows from a prefix of the source
   * and a patch that may be {@code cut} as well.
   */
  public static byte[] applyToPrefix(
      byte[] patch, boolean cut, byte[] source, int sourceLength, int maxBytes) {
    ByteBuffer in = ByteBuffer.wrap(patch);
    int end = Varint.get(in, BTree.MAX_VALUE_BYTES);
    int suffix = Varint.get(in, Math.min(sourceLength, end));
    int suffixFrom = sourceLength - suffix;
    int suffixTo = end - suffix;
    int known =
        source.length < Math.min(suffixTo, sourceLength)
            ? source.length
            : suffixTo + Math.max(0, source.length - suffixFrom);
    byte[] result = Arrays.copyOf(source, Math.min(known, maxBytes));
    if (result.length > suffixTo) {
      System.arraycopy(source, suffixFrom, result, suffixTo, result.length - suffixTo);
    }
    int at = 0;
    while (at < result.length && in.remaining() > (cut ? 2 * Varint.MAX_BYTES : 0)) {
      at = Math.min(result.length, at + Varint.get(in, end - at));
      int length = Math.min(Varint.get(in, end - at), result.length - at);
      length = cut ? Math.min(length, in.remaining()) : length;
      if (length > in.remaining()) {
        throw new EngineException.Corruption("an undo record ends within a changed range");
      }
      in.get(result, at, length);
      at += length;
    }
    return cut ? Arrays.copyOf(result, at) : result;
  }
}
