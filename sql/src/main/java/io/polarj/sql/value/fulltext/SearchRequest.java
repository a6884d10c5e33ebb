package io.polarj.sql.value.fulltext;

import io.polarj.engine.schema.IndexDef;
import java.util.Objects;

/** What a MATCH ... AGAINST searches for, and where. A null text matches no row. */
public record SearchRequest(long tableId, IndexDef index, boolean booleanMode, String text) {
  public SearchRequest {
    text = Objects.requireNonNullElse(text, "");
  }
}
