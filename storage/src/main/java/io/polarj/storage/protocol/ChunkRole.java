package io.polarj.storage.protocol;

/** A replica's current role in its group, as reported to PolarCtrl. */
public enum ChunkRole {
  FOLLOWER(0),
  CANDIDATE(1),
  LEADER(2),
  LEARNER(3),
  /** Out of service, because its data is unreadable or its disk has failed. */
  FAILED(4);

  private static final ChunkRole[] BY_CODE = values();
  private final int code;

  ChunkRole(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  public static ChunkRole ofCode(int code) {
    return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
  }
}
