package io.polarj.server.route;

/** A node and the service to ask of it. */
public record Destination(String node, Endpoint endpoint) {}
