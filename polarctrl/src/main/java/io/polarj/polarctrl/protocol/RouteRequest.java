package io.polarj.polarctrl.protocol;

/** Asks where chunks of a volume are; answered by {@link RouteReply}. */
public record RouteRequest(long requestId, long volume, int firstChunk, int count)
    implements CtrlRequest {
  /** The maximum number of chunks in one reply. */
  public static final int MAX_COUNT = 1024;
}
