package io.polarj.sql.value.fulltext;

import io.polarj.engine.schema.IndexDef;
import java.util.Objects;

/**
 * What a MATCH ... AGAINST searches for, and where. A null text matches no row.
 *
 * @param past the ordinal of the table if it is read at a past time, or else {@link #CURRENT}
 */
public record SearchRequest(long tableId, int past, IndexDef index, Mode mode, String text) {
  public static final int CURRENT = -1;

  public enum Mode {
    NATURAL,
    BOOLEAN,
    /** Natural language, repeated with all words of the rows that it finds. */
    EXPANDED
  }

  public SearchRequest {
    text = Objects.requireNonNullElse(text, "");
  }
}
