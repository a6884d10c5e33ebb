package io.polarj.server.security;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.ProcessKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** How a cluster's settings protect its admin port. */
public final class AdminPort {
  public static final String OPEN_WARNING =
      "the admin API is open to the network, and any client can delete the database; set"
          + " ctrl.http.token";

  private AdminPort() {}

  /** The nearest admin port's URL, without a path. A cluster with certificates uses HTTPS. */
  public static String url(ClusterIdentity cluster, Settings settings) {
    return (settings.get(ProcessKeys.SECURITY_DIRECTORY).isEmpty() ? "http://" : "https://")
        + authority(cluster.hosts().adminHosts(settings).getFirst(), cluster.adminPort());
  }

  /** HOST:PORT, with brackets around an IPv6 address. */
  public static String authority(String host, int port) {
    return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Whether the port accepts requests from other hosts without a token. */
  public static boolean isOpen(String boundHost, Settings settings) {
    InetAddress bound = new InetSocketAddress(boundHost, 0).getAddress();
    return settings.get(CtrlKeys.CTRL_HTTP_TOKEN).isEmpty()
        && bound != null
        && !bound.isLoopbackAddress();
  }

  /**
   * Refuses an open port in a cluster with certificates. A one-host cluster without them may have
   * one, because earlier releases had no token and their settings remain valid.
   */
  public static void requireToken(String boundHost, Settings settings) {
    if (isOpen(boundHost, settings) && !settings.get(ProcessKeys.SECURITY_DIRECTORY).isEmpty()) {
      throw new StartException(
          "the admin API needs a token off loopback: set ctrl.http.token, or copy secrets.conf"
              + " from `polarj certs` into "
              + settings.get(ProcessKeys.SECURITY_DIRECTORY));
    }
  }
}
