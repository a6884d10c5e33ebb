package io.polarj.storage.raft.apply;

import java.io.IOException;

/**
 * Stored data has a wrong checksum or cannot be read. The replica keeps running, because the data
 * can be repaired from another member.
 */
public class DamagedDataException extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedDataException(String message, Throwable cause) {
    super(message, cause);
  }
}
