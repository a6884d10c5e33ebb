package io.polarj.engine.codec;

import io.polarj.engine.schema.ArrayValues;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;

/**
 * Chooses the encodings of an index's columns. This is part of the on-disk format.
 *
 * @param alwaysExtended whether an index without the option has extended keys too
 * @param limited whether keys must fit a page
 */
record KeyParts(TableDef table, boolean alwaysExtended, boolean limited) {
  /** The columns of an extended key take at most this many bytes, so two such keys fit an entry. */
  private static final int BUDGET = KeyCodec.MAX_KEY_BYTES / 2;

  private static final int MIN_CUT = 16;

  /** The keys of a temporary table are never stored, so no format or page size restricts them. */
  static KeyParts of(TableDef table) {
    boolean inMemory = table.temporary();
    return new KeyParts(table, /* alwaysExtended= */ inMemory, /* limited= */ !inMemory);
  }

  /** The parts without shortening, which order all values exactly. */
  KeyParts whole() {
    return new KeyParts(table, alwaysExtended, /* limited= */ false);
  }

  KeyPart[] forIndex(IndexDef index) {
    boolean extended = alwaysExtended || index.options().extendedKeys();
    int cut = extended && limited ? cut(index) : KeyPart.NO_CUT;
    return ArrayValues.storedParts(table, index).stream()
        .map(part -> new KeyPart(table.columns().get(part.column()), part, extended, cut))
        .toArray(KeyPart[]::new);
  }

  /**
   * Strings share the budget equally, because their declared lengths can grow without a rebuild.
   */
  private int cut(IndexDef index) {
    int free = BUDGET;
    int strings = 0;
    for (IndexColumn part : index.columns()) {
      int width = new ColumnForm(table.columns().get(part.column()).type()).width();
      free -= width == 0 ? 0 : width + 1;
      strings += width == 0 ? 1 : 0;
    }
    return Math.max(MIN_CUT, free / Math.max(1, strings) - KeyPart.DIGEST_BYTES);
  }
}
