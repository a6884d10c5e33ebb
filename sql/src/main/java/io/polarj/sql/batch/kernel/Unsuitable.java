package io.polarj.sql.batch.kernel;

import org.jspecify.annotations.NullMarked;

/**
 * A kernel cannot evaluate this batch, because of an overflow or a value with special rules. The
 * row expression can.
 */
@NullMarked
public final class Unsuitable extends RuntimeException {
  private static final long serialVersionUID = 1;

  Unsuitable() {
    super(null, null, false, false);
  }

  static void unless(boolean suitable) {
    if (!suitable) {
      throw new Unsuitable();
    }
  }
}
