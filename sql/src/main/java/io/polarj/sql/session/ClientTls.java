package io.polarj.sql.session;

import io.polarj.sql.metadata.account.CertificateRequirement;

/**
 * The TLS session of a client's connection.
 *
 * @param cipher in OpenSSL's spelling, as in MySQL
 * @param clusterPeer whether the client presented a certificate of the cluster's authority
 * @param certificate null unless the client presented one of an authority for clients
 */
public record ClientTls(
    String protocol, String cipher, boolean clusterPeer, Certificate certificate) {
  public static final ClientTls NONE = new ClientTls("", "", false, null);

  /** The names in a verified certificate, in the form {@code /O=Example/CN=app}. */
  public record Certificate(String subject, String issuer) {}

  /** Why this session does not meet the requirement, or null if it does. */
  public String shortfall(CertificateRequirement required) {
    if (certificate == null) {
      return "the client presented no certificate, or the setting tls.client.ca is empty";
    }
    if (!matches(required.subject(), certificate.subject())) {
      return "the subject of its certificate is " + certificate.subject();
    }
    if (!matches(required.issuer(), certificate.issuer())) {
      return "the issuer of its certificate is " + certificate.issuer();
    }
    return matches(required.cipher(), cipher) ? null : "its cipher is " + cipher;
  }

  private static boolean matches(String required, String actual) {
    return required.isEmpty() || required.equals(actual);
  }

  /** Writes what SHOW STATUS reports. Only the node that saw a peer's certificate trusts it. */
  public void write(StateWriter out) {
    out.text(protocol).text(cipher);
  }

  public static ClientTls read(StateReader in) {
    return new ClientTls(in.text(), in.text(), false, null);
  }

  /** Goes at the end of a message, where release 0.5 does not look. */
  public void writeCertificate(StateWriter out) {
    out.flag(certificate != null);
    if (certificate != null) {
      out.text(certificate.subject()).text(certificate.issuer());
    }
  }

  public ClientTls withCertificateFrom(StateReader in) {
    return in.hasMore() && in.flag()
        ? new ClientTls(protocol, cipher, clusterPeer, new Certificate(in.text(), in.text()))
        : this;
  }
}
