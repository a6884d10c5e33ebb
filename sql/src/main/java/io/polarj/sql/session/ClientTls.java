package io.polarj.sql.session;

/**
 * The TLS session of a client's connection.
 *
 * @param clusterPeer whether the client presented a certificate of the cluster's authority
 */
public record ClientTls(String protocol, String cipher, boolean clusterPeer) {
  public static final ClientTls NONE = new ClientTls("", "", false);

  /** Writes what SHOW STATUS reports. Only the node that saw a peer's certificate trusts it. */
  public void write(StateWriter out) {
    out.text(protocol).text(cipher);
  }

  public static ClientTls read(StateReader in) {
    return new ClientTls(in.text(), in.text(), false);
  }
}
