package io.polarj.engine.column;

import io.polarj.engine.api.ColumnScan;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Creates the arrays of a part, each after its memory is reserved. */
@NullMarked
record CountedArrays(ColumnScan.Memory memory) {
  byte[] bytes(int length) {
    memory.reserve(length);
    return new byte[length];
  }

  long[] longs(int length) {
    memory.reserve((long) Long.BYTES * length);
    return new long[length];
  }

  byte[] grown(byte[] array, int length) {
    memory.reserve(length);
    byte[] copy = Arrays.copyOf(array, length);
    memory.release(array.length);
    return copy;
  }

  int[] grown(int[] array, int length) {
    memory.reserve((long) Integer.BYTES * length);
    int[] copy = Arrays.copyOf(array, length);
    memory.release((long) Integer.BYTES * array.length);
    return copy;
  }

  long[] grown(long[] array, int length) {
    memory.reserve((long) Long.BYTES * length);
    long[] copy = Arrays.copyOf(array, length);
    memory.release((long) Long.BYTES * array.length);
    return copy;
  }
}
