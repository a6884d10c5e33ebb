package io.polarj.sql.exec;

/** A row of SHOW REPLICAS: a server that follows this node, and its SQL address. */
public record ConnectedReplica(long serverId, String host, int port, String serverUuid) {}
