package io.polarj.server.security;

import com.google.common.base.Suppliers;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.polarj.platform.net.tls.FileChanges;
import io.polarj.platform.net.tls.Pem;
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
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Presents the certificate in a pair of PEM files, and loads them again for the first handshake
 * after a change. A renewal that is only half copied never replaces a working pair. Thread-safe.
 */
final class RenewableSslContext extends SslContext {
  private static final Logger LOG = LoggerFactory.getLogger(RenewableSslContext.class);

  private record Version(Supplier<SslContext> context, Instant expiry) {}

  private interface Loader {
    Version load() throws IOException;
  }

  private final Path certificate;
  private final FileChanges changes;
  private final Loader loader;
  private Version version;

  /** With {@code clients}, which may be null, it asks each client for a certificate. */
  RenewableSslContext(Path certificate, Path key, ClientAuthorities clients) throws IOException {
    this(certificate, key, () -> load(certificate, key, clients));
  }

  /** For the {@link GeneratedCertificate}. */
  RenewableSslContext(Path keyAndCertificate, ClientAuthorities clients) throws IOException {
    this(keyAndCertificate, keyAndCertificate, () -> loadGenerated(keyAndCertificate, clients));
  }

  private RenewableSslContext(Path certificate, Path key, Loader loader) throws IOException {
    this.certificate = certificate;
    this.loader = loader;
    changes = new FileChanges(certificate, key);
    version = loader.load();
  }

  private static Version load(Path certificate, Path key, ClientAuthorities clients)
      throws IOException {
    try {
      X509Certificate[] chain = toX509Certificates(certificate.toFile());
      // Netty may return a key of Bouncy Castle, which the JDK's signatures refuse.
      PrivateKey privateKey =
          KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
              .generatePrivate(
                  new PKCS8EncodedKeySpec(toPrivateKey(key.toFile(), null).getEncoded()));
      requireMatch(chain[0], privateKey);
      SslContext context = build(SslContextBuilder.forServer(privateKey, chain), clients);
      return new Version(() -> context, chain[0].getNotAfter().toInstant());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          "cannot use %s with %s: %s".formatted(certificate, key, e.getMessage()), e);
    }
  }

  /** Loading the JDK's TLS would delay every start, so it waits for a client that wants it. */
  private static Version loadGenerated(Path file, ClientAuthorities clients) throws IOException {
    Pem pem = Pem.read(file);
    X509Certificate certificate = pem.certificates().getFirst();
    PrivateKey key = pem.privateKey();
    return new Version(
        Suppliers.memoize(() -> {
          try {
            return build(SslContextBuilder.forServer(key, certificate), clients);
          } catch (SSLException e) {
            throw new IllegalStateException("cannot use " + file, e);
          }
        }),
        certificate.getNotAfter().toInstant());
  }

  private static SslContext build(SslContextBuilder builder, ClientAuthorities clients)
      throws SSLException {
    builder.sslProvider(SslProvider.JDK); // Clients rely on its choice of ciphers.
    if (clients != null) {
      // A resumed session skips certificate validation, and would outlive its certificate.
      builder.trustManager(clients).clientAuth(ClientAuth.OPTIONAL).sessionTimeout(1);
    }
    return builder.build();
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
        version = loader.load();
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
    return current().context().get().cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // SslContext still requires it.
  public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return current().context().get().applicationProtocolNegotiator();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return current().context().get().newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
    return current().context().get().newEngine(allocator, peerHost, peerPort);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return current().context().get().sessionContext();
  }
}
