package io.polarj.storage.protocol;

/** The health of a ChunkServer's disk. */
public enum DiskState {
  /** Replaying after a start; no requests are served yet. */
  RECOVERING(0),
  HEALTHY(1),
  /**
   * The disk, or the host file system under it, is out of space. Reads and writes of allocated
   * blocks continue.
   */
  FULL(2),
  /** An I/O has failed, and no more requests are acknowledged. */
  FAILED(3),
  /** In service, but with excessive latency. */
  SLOW(4),
  /** In service, but recent reads have failed and were repaired from other members. */
  FAILING(5);

  private static final DiskState[] BY_CODE = values();
  private final int code;

  DiskState(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  public static DiskState ofCode(int code) {
    return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
  }
}
