package io.polarj.sql.parse.ast;

import java.util.List;

/**
 * USE, FORCE or IGNORE INDEX. The scope of a hint (FOR JOIN, FOR ORDER BY) is not distinguished.
 */
public record IndexHint(Kind kind, List<String> indexes) {
  public enum Kind {
    USE,
    FORCE,
    IGNORE
  }

  public boolean names(String index) {
    return indexes.stream().anyMatch(index::equalsIgnoreCase);
  }
}
