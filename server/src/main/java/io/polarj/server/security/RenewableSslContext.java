package io.polarj.server.security;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.polarj.platform.net.tls.FileChanges;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Presents the certificate in a pair of PEM files, and loads them again for the first handshake
 * after a change. A renewal that is only half copied never replaces a working pair. Thread-safe.
 */
final class RenewableSslContext extends SslContext {
  private static final Logger LOG = LoggerFactory.getLogger(RenewableSslContext.class);

  private record Version(SslContext context, Instant expiry) {}

  private final Path certificate;
  private final Path key;
  private final FileChanges changes;
  private Version version;

  RenewableSslContext(Path certificate, Path key) throws IOException {
    this.certificate = certificate;
    this.key = key;
    changes = new FileChanges(certificate, key);
    version = load();
  }

  private Version load() throws IOException {
    try {
      X509Certificate[] chain = toX509Certificates(certificate.toFile());
      // Netty may return a key of Bouncy Castle, which the JDK's signatures refuse.
      PrivateKey privateKey =
          KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
              .generatePrivate(
                  new PKCS8EncodedKeySpec(toPrivateKey(key.toFile(), null).getEncoded()));
      requireMatch(chain[0], privateKey);
      return new Version(
          SslContextBuilder.forServer(privateKey, chain).build(),
          chain[0].getNotAfter().toInstant());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          "cannot use %s with %s: %s".formatted(certificate, key, e.getMessage()), e);
    }
  }

  private static void requireMatch(X509Certificate certificate, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "RSA", "DSA" -> "SHA256with" + key.getAlgorithm();
              case "EC" -> "SHA256withECDSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    if (!signature.verify(signed)) {
      throw new KeyException("the key does not belong to the certificate");
    }
  }

  private synchronized Version current() {
    if (changes.poll()) {
      try {
        version = load();
        LOG.info(
            "loaded the renewed certificate {}; it expires at {}", certificate, version.expiry());
      } catch (IOException e) {
        LOG.warn("the previous certificate stays in use: {}", e.getMessage());
      }
    }
    return version;
  }

  /** When the certificate that a new client would see expires. */
  Instant expiry() {
    return current().expiry();
  }

  @Override
  public boolean isClient() {
    return false;
  }

  @Override
  public List<String> cipherSuites() {
    return current().context().cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // SslContext still requires it.
  public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return current().context().applicationProtocolNegotiator();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return current().context().newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
    return current().context().newEngine(allocator, peerHost, peerPort);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return current().context().sessionContext();
  }
}
