package io.polarj.polarctrl.state;

/**
 * A node's location, written {@code rack/host}. The rack may have several levels. A single name is
 * a host that forms its own rack.
 */
record FailureDomain(String rack, String host) {
  static FailureDomain of(String text) {
    int slash = text.lastIndexOf('/');
    return new FailureDomain(slash <= 0 ? text : text.substring(0, slash), text);
  }
}
