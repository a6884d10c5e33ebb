package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.lsm.block.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Merges sorted sources. Of the records with one key it returns that of the newest source, even if
 * that is a tombstone. Not thread-safe.
 */
public final class MergeCursor implements IndexCursor {
  private static final class Source {
    final IndexCursor cursor;
    final int age;
    byte[] key;

    Source(IndexCursor cursor, int age) {
      this.cursor = cursor;
      this.age = age;
    }
  }

  private final boolean reverse;

  /** The sources that have not ended, in the order of their current records. */
  private final List<Source> sources = new ArrayList<>();

  private List<? extends IndexCursor> unstarted;

  public MergeCursor(List<? extends IndexCursor> newestFirst, boolean reverse) {
    this.unstarted = newestFirst;
    this.reverse = reverse;
  }

  @Override
  public boolean next() {
    if (unstarted != null) {
      for (int age = 0; age < unstarted.size(); age++) {
        sources.addFirst(new Source(unstarted.get(age), age));
        advanceFirst();
      }
      unstarted = null;
    } else if (!sources.isEmpty()) {
      byte[] passed = key();
      while (advanceFirst() && Arrays.equals(key(), passed)) {
        // The first source has an older record of the key, which the next round skips.
      }
    }
    return !sources.isEmpty();
  }

  /** Returns whether another source has become the first. */
  private boolean advanceFirst() {
    Source source = sources.getFirst();
    if (!source.cursor.next()) {
      sources.removeFirst();
      return !sources.isEmpty();
    }
    source.key = source.cursor.key();
    int position = 0;
    while (position + 1 < sources.size() && precedes(sources.get(position + 1), source)) {
      Collections.swap(sources, position, position + 1);
      position++;
    }
    return position > 0;
  }

  private boolean precedes(Source a, Source b) {
    int order = reverse ? Keys.compare(b.key, a.key) : Keys.compare(a.key, b.key);
    return order < 0 || (order == 0 && a.age < b.age);
  }

  @Override
  public byte[] key() {
    return sources.getFirst().key;
  }

  @Override
  public byte[] value() {
    return sources.getFirst().cursor.value();
  }
}
