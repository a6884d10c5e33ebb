package io.polarj.platform.net.rdma;

/** RDMA is configured but unavailable. The message names the missing prerequisite in one line. */
public final class RdmaUnavailableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public RdmaUnavailableException(String missing) {
    super("net.transport = rdma cannot be used here: it requires " + missing);
  }

  RdmaUnavailableException(String failure, Throwable cause) {
    super("net.transport = rdma cannot be used here: " + failure, cause);
  }
}
