package io.polarj.verify.workload;

import org.jspecify.annotations.NullMarked;

/** An answer that a correct database cannot give. */
@NullMarked
final class Anomaly extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Anomaly(String message) {
    super(message);
  }

  Anomaly(String message, Throwable cause) {
    super(message + ": " + cause, cause);
  }

  static void requireEqual(String what, Object actual, Object expected) {
    if (!actual.equals(expected)) {
      throw new Anomaly("%s: %s instead of %s".formatted(what, actual, expected));
    }
  }
}
