package io.polarj.polarctrl.protocol;

/** The kinds of service that report to PolarCtrl. ChunkServers have their own heartbeat. */
public enum ServiceKind {
  POLARSWITCH(0),
  PRIMARY(1),
  REPLICA(2),
  STANDBY(3),
  PROXY(4),
  /** PolarCtrl itself. It is listed only while it cannot write to its database. */
  POLARCTRL(5),
  LOG_NODE(6),
  PAGE_SERVER(7);

  private static final ServiceKind[] BY_CODE = values();
  private final int code;

  ServiceKind(int code) {
    this.code = code;
  }

  /** Whether it stores the redo or the pages of a cluster in log mode. */
  public boolean isLogMember() {
    return this == LOG_NODE || this == PAGE_SERVER;
  }

  public int code() {
    return code;
  }

  static ServiceKind ofCode(int code) {
    return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
  }
}
