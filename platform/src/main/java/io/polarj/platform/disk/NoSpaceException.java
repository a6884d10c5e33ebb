package io.polarj.platform.disk;

import java.io.IOException;

/** The file system that holds a device is out of space. The device is not faulty. */
public final class NoSpaceException extends IOException {
  private static final long serialVersionUID = 1;

  public NoSpaceException(String message) {
    super(message);
  }

  public NoSpaceException(String message, Throwable cause) {
    super(message, cause);
  }
}
