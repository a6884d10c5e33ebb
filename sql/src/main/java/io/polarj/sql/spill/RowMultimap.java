package io.polarj.sql.spill;

/**
 * Rows by key, in the order in which they were added. The rows of a key form a linked list that is
 * read one row at a time, so a key can have more rows than fit in memory.
 */
public final class RowMultimap implements AutoCloseable {
  /** The position after the last row of a key. */
  public static final int END = -1;

  private final KeyTable keys;
  private final SpillList<Object[]> rows;

  /** For each key, its first row in the high half and its last row in the low half. */
  private final LongArray ends;

  /** For each row, the next one of its key plus one. */
  private final LongArray links;

  public RowMultimap(StatementMemory memory) {
    this.keys = new KeyTable(memory);
    this.rows = SpillList.ofRows(memory);
    this.ends = new LongArray(memory);
    this.links = new LongArray(memory);
  }

  public void add(Object key, Object[] row) {
    long position = rows.size();
    rows.add(row);
    int known = keys.size();
    int number = keys.intern(key);
    long first = position;
    if (number < known) {
      long previous = ends.get(number);
      links.set(previous & 0xFFFF_FFFFL, position + 1);
      first = previous >>> Integer.SIZE;
    }
    ends.set(number, first << Integer.SIZE | position);
  }

  /** The position of the key's first row, or {@link #END}. */
  public int first(Object key) {
    int number = keys.find(key);
    return number < 0 ? END : (int) (ends.get(number) >>> Integer.SIZE);
  }

  public int next(int position) {
    return (int) links.get(position) - 1;
  }

  public Object[] row(int position) {
    return rows.get(position);
  }

  @Override
  public void close() {
    try (keys;
        rows;
        ends) {
      links.close();
    }
  }
}
