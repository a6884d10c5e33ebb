package io.polarj.platform.net.tls;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.internal.tcnative.SSL;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/**
 * The implementation of TLS 1.3 between roles. It is BoringSSL where that library loads, because
 * the JDK's ciphers take most of a ChunkServer's CPU time under bulk writes. Thread-safe.
 */
@NullMarked
sealed interface TlsEngines {
  String PROTOCOL = "TLSv1.3";

  SSLEngine create(boolean client);

  static TlsEngines of(KeyManager keys, ClusterTrust trust, SSLContext fallback)
      throws SSLException {
    if (!OpenSsl.isAvailable()) {
      LoggerFactory.getLogger(TlsEngines.class)
          .warn(
              "using the JDK's slower TLS, because BoringSSL does not load ({}); it needs glibc, and"
                  + " a temporary directory that allows execution",
              OpenSsl.unavailabilityCause().getMessage());
      return new Jdk(fallback);
    }
    return new BoringSsl(
        BoringSsl.context(SslContextBuilder.forClient().keyManager(keys), trust),
        BoringSsl.context(SslContextBuilder.forServer(keys), trust));
  }

  record BoringSsl(SslContext clients, SslContext servers) implements TlsEngines {
    private static SslContext context(SslContextBuilder builder, ClusterTrust trust)
        throws SSLException {
      return builder
          .sslProvider(SslProvider.OPENSSL)
          .protocols(PROTOCOL)
          .trustManager(trust)
          .endpointIdentificationAlgorithm(null) // ClusterTrust compares no host names.
          .build();
    }

    @Override
    public SSLEngine create(boolean client) {
      SSLEngine engine = (client ? clients : servers).newEngine(PooledByteBufAllocator.DEFAULT);
      // A resumed session skips certificate validation, and would outlive its certificate.
      SSL.setOptions(((ReferenceCountedOpenSslEngine) engine).sslPointer(), SSL.SSL_OP_NO_TICKET);
      return engine;
    }
  }

  record Jdk(SSLContext context) implements TlsEngines {
    /**
     * The JDK's AES-GCM is slow until C2 has compiled it, which takes tens of MiB. Roles often run
     * cold, as in a failover, and ChaCha20 is then several times faster.
     */
    private static final String[] CIPHERS = {
      "TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256"
    };

    @Override
    public SSLEngine create(boolean client) {
      SSLEngine engine = context.createSSLEngine();
      engine.setUseClientMode(client);
      engine.setEnabledProtocols(new String[] {PROTOCOL});
      engine.setEnabledCipherSuites(CIPHERS);
      return engine;
    }
  }
}
