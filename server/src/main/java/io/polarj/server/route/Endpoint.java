package io.polarj.server.route;

/** The service that a client asks of a node. */
public enum Endpoint {
  PRIMARY,
  PRIMARY_READ_ONLY,
  REPLICA
}
