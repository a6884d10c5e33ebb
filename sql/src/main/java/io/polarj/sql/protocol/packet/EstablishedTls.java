package io.polarj.sql.protocol.packet;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.CipherSuiteConverter;
import io.netty.handler.ssl.SslHandler;
import io.polarj.sql.session.ClientTls;
import java.security.cert.X509Certificate;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Describes the TLS session that ends in this process, on a node or in the proxy. This is the only
 * source of a client's certificate, which the TLS handshake has verified.
 */
@NullMarked
public final class EstablishedTls {
  private EstablishedTls() {}

  /**
   * On a {@code relayed} channel, the outer TLS session is that of another host, not the client's.
   */
  public static ClientTls of(ChannelPipeline pipeline, boolean relayed) {
    SslHandler handler =
        pipeline.toMap().values().stream()
            .filter(SslHandler.class::isInstance)
            .map(SslHandler.class::cast)
            .skip(relayed ? 1 : 0)
            .findFirst()
            .orElse(null);
    if (handler == null) {
      return ClientTls.NONE;
    }
    SSLEngine engine = handler.engine();
    SSLSession session = engine.getSession();
    X509Certificate peer = peer(session);
    String cipher = session.getCipherSuite();
    // Only the context for standbys needs a certificate. It trusts the cluster's authority, whose
    // certificates say nothing about an account.
    return new ClientTls(
        session.getProtocol(),
        Objects.requireNonNullElse(CipherSuiteConverter.toOpenSsl(cipher, false), cipher),
        peer != null && engine.getNeedClientAuth(),
        peer != null && engine.getWantClientAuth()
            ? new ClientTls.Certificate(
                DistinguishedName.text(peer.getSubjectX500Principal()),
                DistinguishedName.text(peer.getIssuerX500Principal()))
            : null);
  }

  private static @Nullable X509Certificate peer(SSLSession session) {
    try {
      return (X509Certificate) session.getPeerCertificates()[0];
    } catch (SSLPeerUnverifiedException _) {
      return null;
    }
  }
}
