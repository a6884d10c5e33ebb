package io.polarj.server.cluster;

import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.proxy.ProxyRole;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The MySQL ports of a cluster: the primary's, one per replica, then the primary's read-only port.
 *
 * @param readers the number of replicas
 */
public record Ports(String host, int primary, int readers) {
  public Ports {
    if (primary < 1 || primary + readers + 1 > 65535) {
      throw new StartException(
          "port " + primary + " leaves too few ports for " + readers + " replicas");
    }
  }

  /** Replicas are numbered from 1. */
  public int replica(int number) {
    return primary + number;
  }

  public int readOnlyPrimary() {
    return primary + readers + 1;
  }

  IntStream all() {
    return IntStream.rangeClosed(primary, readOnlyPrimary());
  }

  /**
   * The proxy's port; empty if there is no proxy.
   *
   * @param movable whether the next free port below replaces a default that is taken
   */
  OptionalInt proxy(Settings settings, boolean movable) {
    OptionalInt wanted = ProxyRole.port(settings, primary);
    if (wanted.isEmpty() || !movable || settings.get(ClientKeys.PROXY_PORT) != 0) {
      wanted.ifPresent(port -> checkFree(host, port, "choose another with the setting proxy.port"));
      return wanted;
    }
    return OptionalInt.of(
        firstFree(
            IntStream.iterate(
                wanted.getAsInt(), port -> port > readOnlyPrimary(), port -> port - 1)));
  }

  /** The lowest free port above the primary's, for an added replica. */
  int firstFree(IntPredicate reserved) {
    return firstFree(IntStream.rangeClosed(primary + 1, primary + 99).filter(reserved.negate()));
  }

  public static boolean isFree(String host, int port) {
    try {
      bind(host, port);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private int firstFree(IntStream candidates) {
    IOException refusal = null;
    for (int port : candidates.filter(candidate -> candidate <= 65535).toArray()) {
      try {
        bind(host, port);
        return port;
      } catch (IOException e) {
        refusal = e;
      }
    }
    throw new StartException("the 99 ports after " + primary + " are all taken", refusal);
  }

  private static void bind(String host, int port) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
    }
  }

  public static void checkFree(String host, int port, String remedy) {
    try {
      bind(host, port);
    } catch (UnknownHostException e) {
      throw new StartException(
          "cannot listen on "
              + host
              + ": the name does not resolve; correct it, or bind to 0.0.0.0",
          e);
    } catch (IOException e) {
      throw new StartException(
          "port " + port + " on " + host + " is taken (" + e.getMessage() + "); " + remedy, e);
    }
  }
}
