package io.polarj.polarctrl.state.placement;

/**
 * A node's location, written {@code rack/host}. The rack may have several levels, the first of
 * which is the zone. A single name is a host that forms its own rack and zone.
 */
public record FailureDomain(String rack, String host) {
  public static FailureDomain of(String text) {
    int slash = text.lastIndexOf('/');
    return new FailureDomain(slash <= 0 ? text : text.substring(0, slash), text);
  }

  public String zone() {
    int slash = rack.indexOf('/');
    return slash <= 0 ? rack : rack.substring(0, slash);
  }
}
