package io.polarj.polarctrl.protocol;

/**
 * Subscribes to changes of a volume's routes. There is no immediate reply. Each change is sent,
 * best-effort, as a {@link RouteReply} with this request's ID. The subscription expires unless it
 * is repeated with the same ID within {@link #LEASE_MILLIS}.
 *
 * @param files whether {@link FilesChanged} is also forwarded, as a reply without routes
 */
public record WatchRoutes(long requestId, long volume, boolean files) implements CtrlRequest {
  public static final long LEASE_MILLIS = 60_000;
}
