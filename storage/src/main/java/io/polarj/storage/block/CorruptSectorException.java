package io.polarj.storage.block;

import io.polarj.storage.raft.apply.DamagedDataException;
import java.io.IOException;

/** Sectors on disk are unreadable or fail their checksum. Their bytes are never returned (S5). */
public final class CorruptSectorException extends DamagedDataException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param cause the device's error, or null for a checksum mismatch
   */
  public CorruptSectorException(String message, IOException cause) {
    super(message, cause);
  }
}
