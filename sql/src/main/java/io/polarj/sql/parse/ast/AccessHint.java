package io.polarj.sql.parse.ast;

import java.util.List;

/** An index-level optimizer hint. Without index names, it applies to all indexes of its table. */
public record AccessHint(Kind kind, boolean enabled, List<String> indexes) {
  /** The hint's name, without NO_. */
  public enum Kind {
    INDEX,
    JOIN_INDEX,
    GROUP_INDEX,
    ORDER_INDEX,
    INDEX_MERGE,
    SKIP_SCAN,
    RANGE_OPTIMIZATION
  }

  public boolean covers(String index) {
    return indexes.isEmpty() || indexes.stream().anyMatch(index::equalsIgnoreCase);
  }

  public String name() {
    return (enabled ? "" : "NO_") + kind;
  }
}
