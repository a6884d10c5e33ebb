package io.polarj.sql.session;

/**
 * The TLS session of a client's connection.
 *
 * @param clusterPeer whether the client presented a certificate of the cluster's authority
 */
public record ClientTls(String protocol, String cipher, boolean clusterPeer) {
  public static final ClientTls NONE = new ClientTls("", "", false);
}
