package io.polarj.polarctrl.admin;

import com.sun.net.httpserver.Headers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps web pages of other sites away from the admin API. Such a page reveals itself by its Origin
 * header or, after DNS rebinding, by its own name in the Host header. Names in a request are never
 * resolved, because the page's owner controls the answer.
 */
final class SameOrigin {
  private static final Logger LOG = LoggerFactory.getLogger(SameOrigin.class);
  private static final Pattern IP_ADDRESS = Pattern.compile("[\\d.]+|\\[[\\p{XDigit}:.]+]");

  private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  /** Off loopback, address translation can give the server addresses that it does not know. */
  private final boolean anyAddress;

  /** Over HTTPS, the browser has already compared the name with the server's certificate. */
  private final boolean anyName;

  SameOrigin(InetSocketAddress bound, List<String> aliases, boolean https) {
    anyName = https;
    names.addAll(List.of("localhost", "127.0.0.1", "[::1]", bound.getHostString()));
    names.addAll(aliases);
    anyAddress = !bound.getAddress().isLoopbackAddress();
    if (anyAddress && !anyName) {
      try {
        InetAddress self = InetAddress.getLocalHost();
        names.addAll(List.of(self.getHostName(), self.getCanonicalHostName()));
      } catch (UnknownHostException e) {
        LOG.warn("this host's name does not resolve; list it in ctrl.http.names: {}", e.toString());
      }
    }
  }

  /** Returns why the request is refused. A client without these headers is not a browser. */
  Optional<String> refusal(Headers request) {
    String host = request.getFirst("Host");
    if (host != null && !isOwn(host.replaceFirst(":\\d+$", ""))) {
      return Optional.of(
          "Host " + host + " is not a name of this server; add it to ctrl.http.names to allow it");
    }
    String origin = request.getFirst("Origin");
    if (origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(host)) {
      return Optional.of("cross-origin requests are not allowed: Origin is " + origin);
    }
    return Optional.empty();
  }

  private boolean isOwn(String name) {
    return anyName || names.contains(name) || (anyAddress && IP_ADDRESS.matcher(name).matches());
  }
}
