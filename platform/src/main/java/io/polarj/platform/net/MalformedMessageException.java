package io.polarj.platform.net;

/** A peer has sent invalid bytes. Its connection is closed. */
public final class MalformedMessageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MalformedMessageException(String message) {
    super(message);
  }
}
