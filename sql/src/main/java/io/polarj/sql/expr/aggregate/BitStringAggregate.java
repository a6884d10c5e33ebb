package io.polarj.sql.expr.aggregate;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** BIT_AND, BIT_OR and BIT_XOR of binary strings, which must all have one length. */
@NullMarked
final class BitStringAggregate implements Accumulator {
  private final char operator;
  private final int declaredLength;
  private byte @Nullable [] bits;

  BitStringAggregate(char operator, int declaredLength) {
    this.operator = operator;
    this.declaredLength = declaredLength;
  }

  @Override
  public void add(@Nullable Object[] values, EvalContext context) {
    if (!(values[0] instanceof byte[] value)) {
      return;
    }
    if (bits == null) {
      bits = value;
      return;
    }
    if (bits.length != value.length) {
      throw SqlError.INVALID_BITWISE_OPERANDS_SIZE.with();
    }
    // A window may still hold the previous result.
    byte[] combined = bits.clone();
    for (int i = 0; i < value.length; i++) {
      switch (operator) {
        case '&' -> combined[i] &= value[i];
        case '|' -> combined[i] |= value[i];
        default -> combined[i] ^= value[i];
      }
    }
    bits = combined;
  }

  @Override
  public void merge(Accumulator later, EvalContext context) {
    add(new @Nullable Object[] {((BitStringAggregate) later).bits}, context);
  }

  @Override
  public Object result(EvalContext context) {
    if (bits != null) {
      return bits;
    }
    byte[] neutral = new byte[declaredLength];
    Arrays.fill(neutral, (byte) (operator == '&' ? -1 : 0));
    return neutral;
  }
}
