package io.polarj.bench.sysbench;

/**
 * A parameterized statement of the OLTP tests, prepared once per client and table. In {@code text},
 * %d is the table number.
 */
enum OltpStatement {
  POINT("SELECT c FROM sbtest%d WHERE id=?", Kind.READ),
  SIMPLE_RANGE("SELECT c FROM sbtest%d WHERE id BETWEEN ? AND ?", Kind.READ),
  SUM_RANGE("SELECT SUM(k) FROM sbtest%d WHERE id BETWEEN ? AND ?", Kind.READ),
  ORDER_RANGE("SELECT c FROM sbtest%d WHERE id BETWEEN ? AND ? ORDER BY c", Kind.READ),
  DISTINCT_RANGE("SELECT DISTINCT c FROM sbtest%d WHERE id BETWEEN ? AND ? ORDER BY c", Kind.READ),
  INDEX_UPDATE("UPDATE sbtest%d SET k=k+1 WHERE id=?", Kind.WRITE),
  NON_INDEX_UPDATE("UPDATE sbtest%d SET c=? WHERE id=?", Kind.WRITE),
  DELETE("DELETE FROM sbtest%d WHERE id=?", Kind.WRITE),
  INSERT("INSERT INTO sbtest%d (id, k, c, pad) VALUES (?, ?, ?, ?)", Kind.WRITE);

  /** The category of a statement in the summary. */
  enum Kind {
    READ,
    WRITE,
    OTHER
  }

  private final String text;
  private final Kind kind;

  OltpStatement(String text, Kind kind) {
    this.text = text;
    this.kind = kind;
  }

  String text(int table) {
    return String.format(text, table);
  }

  Kind kind() {
    return kind;
  }
}
