package io.polarj.platform.spill;

/** A temporary file could not be created, written or read. The message names cause and remedy. */
public final class SpillException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean outOfSpace;

  SpillException(String message, boolean outOfSpace, Throwable cause) {
    super(message, cause);
    this.outOfSpace = outOfSpace;
  }

  /** Whether the disk is full or the space limit is reached. */
  public boolean outOfSpace() {
    return outOfSpace;
  }
}
