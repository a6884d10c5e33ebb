package io.polarj.engine.codec;

import io.polarj.engine.schema.ArrayValues;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;

/** Chooses the encodings of an index's columns. This is part of the on-disk format. */
final class KeyParts {
  /** The columns of an extended key take at most this many bytes, so two such keys fit an entry. */
  private static final int BUDGET = KeyCodec.MAX_KEY_BYTES / 2;

  private static final int MIN_CUT = 16;

  private KeyParts() {}

  /** The parts as they are stored. */
  static KeyPart[] of(TableDef table, IndexDef index) {
    return parts(
        table,
        index,
        index.options().extendedKeys() && !table.temporary() ? cut(table, index) : KeyPart.NO_CUT);
  }

  /** The parts without shortening, which order all values exactly. */
  static KeyPart[] whole(TableDef table, IndexDef index) {
    return parts(table, index, KeyPart.NO_CUT);
  }

  /** The keys of a temporary table are never stored, so they can always be extended. */
  private static KeyPart[] parts(TableDef table, IndexDef index, int cut) {
    boolean extended = index.options().extendedKeys() || table.temporary();
    return ArrayValues.storedParts(table, index).stream()
        .map(part -> new KeyPart(table.columns().get(part.column()), part, extended, cut))
        .toArray(KeyPart[]::new);
  }

  /**
   * Strings share the budget equally, because their declared lengths can grow without a rebuild.
   */
  private static int cut(TableDef table, IndexDef index) {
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
