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
  private final List<SNIServerName> others;

  Addressee(Collection<String> otherHosts) {
    super(StandardConstants.SNI_HOST_NAME);
    others = otherHosts.stream().map(Addressee::serverName).toList();
  }

  /** A digest, because a server name admits neither IP addresses nor underscores. */
  static SNIServerName serverName(String host) {
    return new SNIHostName(
        UUID.nameUUIDFromBytes(host.getBytes(StandardCharsets.UTF_8)).toString());
  }

  @Override
  public boolean matches(SNIServerName requested) {
    return !others.contains(requested);
  }
}
