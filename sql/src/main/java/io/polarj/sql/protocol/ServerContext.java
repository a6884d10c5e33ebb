package io.polarj.sql.protocol;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslContext;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.protocol.auth.Accounts;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.sql.session.SessionServices;

/**
 * State shared by all connections of a node. {@code tls} is null if TLS is not offered. {@code
 * defaultPlugin} is the initial authentication method, from which clients may switch. {@code
 * standbyTls} is the mutual TLS that standbys must use, or null if they need no certificate.
 */
public record ServerContext(
    SessionServices services,
    SqlEngine engine,
    Accounts accounts,
    AuthPlugin defaultPlugin,
    SslContext tls,
    SslContext standbyTls) {

  /** Creates the handler for a client that has asked for TLS. */
  ChannelHandler newTlsHandler(ByteBufAllocator allocator) {
    return standbyTls == null
        ? tls.newHandler(allocator)
        : new SniHandler(name -> StandbyChannel.TLS_SERVER_NAME.equals(name) ? standbyTls : tls);
  }
}
