package io.polarj.engine.api;

/**
 * How a statement reads rows.
 *
 * @param defersLongValues whether the long values of a row are read only when they are used. The
 *     row is then valid only during its statement, and while it stays locked if the read locks.
 */
public record ReadMode(LockMode lock, LockWait onConflict, boolean defersLongValues) {
  public static final ReadMode SNAPSHOT = new ReadMode(LockMode.NONE, LockWait.WAIT);
  public static final ReadMode FOR_UPDATE = new ReadMode(LockMode.EXCLUSIVE, LockWait.WAIT);
  public static final ReadMode FOR_SHARE = new ReadMode(LockMode.SHARED, LockWait.WAIT);

  public ReadMode(LockMode lock, LockWait onConflict) {
    this(lock, onConflict, false);
  }

  public ReadMode deferringLongValues() {
    return new ReadMode(lock, onConflict, true);
  }
}
