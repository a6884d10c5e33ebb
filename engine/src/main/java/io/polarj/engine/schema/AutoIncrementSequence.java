package io.polarj.engine.schema;

/**
 * The values {@code offset + n * step} that an AUTO_INCREMENT column can receive, up to {@code
 * limit}. All values are unsigned, and arithmetic saturates instead of wrapping around.
 */
public record AutoIncrementSequence(long step, long offset, long limit) {
  private static final long MAX_UNSIGNED = -1;

  /** The sequence 1, 2, 3... up to the largest value of the table's AUTO_INCREMENT column. */
  public static AutoIncrementSequence of(TableDef table) {
    int column = table.autoIncrementColumn();
    return new AutoIncrementSequence(
        1, 1, column < 0 ? Long.MAX_VALUE : limit(table.columns().get(column).type()));
  }

  /** As in MySQL, an offset greater than the step is ignored. */
  public AutoIncrementSequence withStep(long newStep, long newOffset) {
    return new AutoIncrementSequence(newStep, newOffset > newStep ? 1 : newOffset, limit);
  }

  /** The first value at or above {@code counter}. It may exceed the limit. */
  public long atOrAbove(long counter) {
    return plus(counter, Math.floorMod(offset - Long.remainderUnsigned(counter, step), step));
  }

  /** The value {@code count} steps after {@code value}. It may exceed the limit. */
  public long skip(long value, int count) {
    return plus(value, count * step);
  }

  /** The counter that follows a stored column value. NULL and negative values have no effect. */
  public long after(Object stored) {
    long value = stored instanceof Number number ? number.longValue() : 0;
    return value == 0 || (value < 0 && limit != MAX_UNSIGNED)
        ? 1
        : capped(atOrAbove(plus(value, 1)));
  }

  public long capped(long value) {
    return Long.compareUnsigned(value, limit) > 0 ? limit : value;
  }

  /** Whether the value may be generated. The largest unsigned value marks an overflow. */
  public boolean allows(long value) {
    return value != MAX_UNSIGNED && capped(value) == value;
  }

  public static long max(long a, long b) {
    return Long.compareUnsigned(a, b) > 0 ? a : b;
  }

  private static long plus(long value, long addend) {
    return Long.compareUnsigned(value + addend, value) < 0 ? MAX_UNSIGNED : value + addend;
  }

  private static long limit(ColumnType type) {
    int signedBits =
        switch (type.kind()) {
          case TINYINT -> 7;
          case SMALLINT -> 15;
          case MEDIUMINT, FLOAT -> 23;
          case INT -> 31;
          case DOUBLE -> 52;
          default -> 63;
        };
    return MAX_UNSIGNED >>> (Long.SIZE - signedBits - (type.unsigned() ? 1 : 0));
  }
}
