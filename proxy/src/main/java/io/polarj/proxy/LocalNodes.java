package io.polarj.proxy;

import io.polarj.platform.net.Address;
import io.polarj.sql.protocol.proxied.LinkServer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes in this process, which its proxy reaches without a socket. Thread-safe. */
public final class LocalNodes {
  private final Map<Address, LinkServer> servers = new ConcurrentHashMap<>();

  /** Returns the action that removes the node. */
  public Runnable add(Address replicationAddress, LinkServer server) {
    servers.put(replicationAddress, server);
    return () -> servers.remove(replicationAddress, server);
  }

  Optional<LinkServer> find(Address replicationAddress) {
    return Optional.ofNullable(servers.get(replicationAddress));
  }

  boolean isEmpty() {
    return servers.isEmpty();
  }
}
