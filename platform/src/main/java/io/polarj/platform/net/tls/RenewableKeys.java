package io.polarj.platform.net.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Gives each handshake the host's current certificate. An alias names one version, so a renewal
 * during a handshake cannot pair a key with the wrong certificate. Thread-safe.
 */
final class RenewableKeys extends X509ExtendedKeyManager {
  private final Supplier<HostCertificate> current;
  private final CopyOnWriteArrayList<HostCertificate> versions = new CopyOnWriteArrayList<>();

  RenewableKeys(Supplier<HostCertificate> current) {
    this.current = current;
  }

  private String alias(String... keyTypes) {
    HostCertificate now = current.get();
    if (!Arrays.asList(keyTypes).contains(now.key().getAlgorithm())) {
      return null;
    }
    versions.addIfAbsent(now);
    return String.valueOf(versions.indexOf(now));
  }

  @Override
  public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return alias(keyTypes);
  }

  @Override
  public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
    return alias(keyTypes);
  }

  @Override
  public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return alias(keyType);
  }

  @Override
  public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
    return alias(keyType);
  }

  @Override
  public String[] getClientAliases(String keyType, Principal[] issuers) {
    return getServerAliases(keyType, issuers);
  }

  @Override
  public String[] getServerAliases(String keyType, Principal[] issuers) {
    String alias = alias(keyType);
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return versions.get(Integer.parseInt(alias)).chainArray();
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return versions.get(Integer.parseInt(alias)).key();
  }
}
