package io.polarj.engine.lsm.level;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;

/** The keys that a scan has yet to pass. "Before" and "after" refer to its direction. */
record ScanRange(KeyBounds bounds, boolean reverse) {
  private static final KeyBounds NO_KEYS = new KeyBounds(Keys.LOWEST, Keys.LOWEST);

  ScanRange {
    bounds = Keys.withLow(bounds);
  }

  boolean isEmpty() {
    return bounds.empty();
  }

  KeyBounds intersection(KeyBounds other) {
    return new KeyBounds(
        Keys.below(bounds.low(), other.low()) ? other.low() : bounds.low(),
        Keys.lowerHigh(bounds.high(), other.high()));
  }

  /** The part before a range that meets this one. */
  KeyBounds before(KeyBounds part) {
    return reverse ? above(part) : below(part);
  }

  /** The part after a range that meets this one. */
  ScanRange after(KeyBounds part) {
    return new ScanRange(reverse ? below(part) : above(part), reverse);
  }

  private KeyBounds below(KeyBounds part) {
    return new KeyBounds(bounds.low(), part.low());
  }

  private KeyBounds above(KeyBounds part) {
    return part.high() == null ? NO_KEYS : new KeyBounds(part.high(), bounds.high());
  }
}
