package io.polarj.sql.protocol.link;

import io.polarj.sql.session.ClientTls;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import io.polarj.sql.session.transfer.StateChange;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Describes to a node the TLS session that ends at the proxy. It travels in the changes of each
 * packet that the node has asked for, which nodes before release 0.5 do not read.
 */
@NullMarked
public final class ProxiedTls {
  private static final StateKey KEY = StateKey.Kind.PROTOCOL.key("tls");

  private ProxiedTls() {}

  public static List<StateChange> describe(ClientTls tls) {
    if (tls.equals(ClientTls.NONE)) {
      return List.of();
    }
    StateWriter out = new StateWriter();
    tls.write(out);
    tls.writeCertificate(out);
    return List.of(new StateChange(KEY, out.toBytes()));
  }

  public static ClientTls of(LinkFrame.Command command) {
    return command.changes().stream()
        .filter(change -> change.key().equals(KEY))
        .map(change -> new StateReader(change.value()))
        .map(in -> ClientTls.read(in).withCertificateFrom(in))
        .findAny()
        .orElse(ClientTls.NONE);
  }
}
