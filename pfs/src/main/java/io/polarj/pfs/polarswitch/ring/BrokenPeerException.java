package io.polarj.pfs.polarswitch.ring;

/** The peer violated the ring protocol. The session is terminated. */
final class BrokenPeerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BrokenPeerException(String what) {
    super(what);
  }
}
