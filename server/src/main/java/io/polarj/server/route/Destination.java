package io.polarj.server.route;

/** A node and the service to ask of it. */
public record Destination(String node, Endpoint endpoint) {
  /** This host's proxy. Like those of a replica, its clients outlast a change of the primary. */
  public static final Destination PROXY = new Destination("proxy", Endpoint.REPLICA);
}
