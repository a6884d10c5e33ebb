package io.polarj.engine.space;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** An unordered list in a tablespace's header: a u32 count at the offset, and u32 values. */
@NullMarked
record HeaderList(int offset, int capacity) {
  int size(PageRef header) {
    return header.getInt(offset);
  }

  IntStream values(PageRef header) {
    return IntStream.range(0, size(header)).map(index -> header.getInt(slot(index)));
  }

  /** Returns false if the list is full. */
  boolean add(Mtr mtr, PageRef header, int value) {
    int size = size(header);
    if (size == capacity) {
      return false;
    }
    mtr.putInt(header, slot(size), value);
    mtr.putInt(header, offset, size + 1);
    return true;
  }

  /** Removes the entry that equals the value apart from its sign bit, if there is one. */
  void remove(Mtr mtr, PageRef header, int value) {
    int last = size(header) - 1;
    for (int index = last; index >= 0; index--) {
      if ((header.getInt(slot(index)) & Integer.MAX_VALUE) == value) {
        if (index < last) {
          mtr.putInt(header, slot(index), header.getInt(slot(last)));
        }
        mtr.putInt(header, offset, last);
        return;
      }
    }
  }

  private int slot(int index) {
    return offset + (1 + index) * Integer.BYTES;
  }
}
