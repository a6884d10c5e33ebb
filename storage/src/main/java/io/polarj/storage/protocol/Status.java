package io.polarj.storage.protocol;

/** The result of a request. The wire codes are stable. */
public enum Status {
  /** Done. For a write: durable on a majority and visible to every later read. */
  OK(0),
  /** Retry on the hinted node, or on the other members if there is no hint. */
  NOT_LEADER(1),
  /** The request's epoch is older than the chunk's, so the sender is fenced. */
  STALE_EPOCH(2),
  /** No free block on a disk of the group. Nothing was written. */
  NO_SPACE(3),
  /** Overloaded, or leadership is changing. Nothing was accepted; retry after a pause. */
  BUSY(4),
  /** This node holds no replica of the chunk. */
  NO_SUCH_CHUNK(5),
  /** A retry of a write that its client has declared finished. It was ignored. */
  STALE_SEQUENCE(6),
  /** The request has invalid bounds, alignment or size. The message gives details. */
  INVALID(7),
  /** Leadership was lost and the outcome is unknown. Retry with the same sequence number. */
  IN_DOUBT(8),
  /** The bytes on this node's disk fail their checksum and were not returned; repair is needed. */
  CORRUPT(9),
  /** This node's disk has failed or was refused; it acknowledges nothing any more. */
  DISK_FAILED(10),
  /** A chunk of that id exists with other parameters. */
  ALREADY_EXISTS(11),
  /** Any other error. The message gives details. */
  ERROR(12),
  /**
   * The group's configuration, or a patch's omitted sectors, differ from the request's basis.
   * Nothing was done.
   */
  CONFLICT(13),
  /** The chunk has no such snapshot; nothing was done. */
  NO_SNAPSHOT(14);

  private static final Status[] BY_CODE = values();
  private final int code;

  Status(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** Returns null for an unknown code. */
  public static Status ofCode(int code) {
    return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
  }
}
