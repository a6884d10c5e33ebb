package io.polarj.storage.disk;

import java.io.IOException;

/** This ChunkServer cannot use the disk's content. The message gives the cause and the remedy. */
public final class DiskFormatException extends IOException {
  private static final long serialVersionUID = 1L;

  public DiskFormatException(String message) {
    super(message);
  }
}
