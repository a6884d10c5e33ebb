package io.polarj.platform.net.tls;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIMatcher;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.StandardConstants;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses a handshake that is meant for another host of the cluster. After a host has inherited
 * another's IP address, outdated DNS answers lead to it. Most requests, such as the deletion of a
 * replica, do not name their recipient. The caller therefore names it in TLS's server name, which
 * releases before 0.4 neither send nor read.
 */
@NullMarked
final class Addressee extends SNIMatcher {
  private final List<String> otherHosts;

  /** Begins each name within a {@linkplain MutualTls#within scope}, and is otherwise empty. */
  private final String prefix;

  Addressee(Collection<String> otherHosts) {
    this(otherHosts, "");
  }

  private Addressee(Collection<String> otherHosts, String prefix) {
    super(StandardConstants.SNI_HOST_NAME);
    this.otherHosts = List.copyOf(otherHosts);
    this.prefix = prefix;
  }

  Addressee within(String scope) {
    return new Addressee(otherHosts, digest(scope) + ".");
  }

  SNIServerName serverName(String host) {
    return new SNIHostName(prefix + digest(host));
  }

  /** A digest, because a server name admits neither IP addresses nor underscores. */
  private static String digest(String name) {
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
  }

  @Override
  public boolean matches(SNIServerName requested) {
    return new String(requested.getEncoded(), StandardCharsets.US_ASCII).startsWith(prefix)
        && otherHosts.stream().map(this::serverName).noneMatch(requested::equals);
  }
}
