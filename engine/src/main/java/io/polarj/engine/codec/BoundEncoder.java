package io.polarj.engine.codec;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.PartialValue;
import java.util.Arrays;
import java.util.Objects;

/** Encodes the ends of a range, which is in key order, for one index. */
record BoundEncoder(KeyCodec codec, KeyRange range) {
  KeyBounds bounds() {
    byte[] low = range.low() == null ? null : bound(range.low(), range.lowInclusive(), true);
    byte[] high = range.high() == null ? null : bound(range.high(), range.highInclusive(), false);
    return new KeyBounds(low, high);
  }

  /** The number of leading parts that have one value in the whole range. */
  static int equalParts(KeyRange range) {
    int parts =
        range.low() == null || range.high() == null
            ? 0
            : Math.min(range.low().length, range.high().length);
    int equal = 0;
    while (equal < parts
        && !(range.low()[equal] instanceof PartialValue.StartingWith)
        && Objects.deepEquals(range.low()[equal], range.high()[equal])) {
      equal++;
    }
    return equal;
  }

  private byte[] bound(Object[] values, boolean inclusive, boolean low) {
    ByteSink sink = new ByteSink(32);
    boolean includesPrefix = inclusive;
    for (int i = 0; i < values.length; i++) {
      KeyPart part = codec.part(i);
      if (values[i] == null && !part.nullable()) {
        // NULL is less than every value of this column.
        includesPrefix = low != part.descending();
        break;
      }
      if (part.lacks(values[i])) {
        part.write(sink, part.next(values[i]));
        includesPrefix = low != part.descending();
        break;
      }
      int start = sink.length();
      part.writeBound(sink, values[i]);
      if (part.isShortened(sink.length() - start) && i >= equalParts(range)) {
        // A digest has no order, so the bound includes all keys that begin like the value.
        sink.truncate(start + part.cut());
        includesPrefix = true;
        break;
      }
      if (part.truncates(values[i])) {
        includesPrefix = true;
        break;
      }
    }
    byte[] bytes = sink.toArray();
    if (low == includesPrefix) {
      return bytes;
    }
    byte[] after = KeyBounds.after(bytes);
    return after == null ? aboveAllKeys(low) : after;
  }

  /** A bound above all keys: no upper bound, or a lower bound that makes the range empty. */
  private static byte[] aboveAllKeys(boolean low) {
    if (!low) {
      return null;
    }
    byte[] highest = new byte[KeyCodec.MAX_KEY_BYTES + 1];
    Arrays.fill(highest, (byte) 0xff);
    return highest;
  }
}
