package io.polarj.storage.raft.apply;

/**
 * A snapshot generation: the writes after snapshot {@code number - 1} and before snapshot {@code
 * number}.
 *
 * @param keep in a full copy, the newest snapshot whose content must be preserved, even if this
 *     replica does not know of it yet; 0 for log entries
 */
public record Era(int number, int keep) {
  /** Before the first snapshot. */
  public static final Era FIRST = new Era(1, 0);

  public Era {
    if (number < 0 || keep < 0 || keep > number) {
      throw new IllegalArgumentException("era " + number + " keeping " + keep);
    }
  }

  public static Era of(int number) {
    return new Era(number, 0);
  }
}
