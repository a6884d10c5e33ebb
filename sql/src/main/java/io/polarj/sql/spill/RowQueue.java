package io.polarj.sql.spill;

/** The rows of an open cursor, which outlive their statement. Used by the session's thread. */
public final class RowQueue implements AutoCloseable {
  private final StatementMemory memory;
  private final SpillList<Object[]> rows;
  private int position;

  /** Takes ownership of {@code memory}. */
  public RowQueue(StatementMemory memory) {
    this.memory = memory;
    this.rows = SpillList.ofRows(memory);
  }

  public void add(Object[] row) {
    rows.add(row);
  }

  public boolean isEmpty() {
    return position >= rows.size();
  }

  /** The next row, or null after the last. */
  public Object[] poll() {
    return isEmpty() ? null : rows.get(position++);
  }

  @Override
  public void close() {
    try (memory) {
      rows.close();
    }
  }
}
