package io.polarj.platform.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollSocketChannel;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a TCP connection about six seconds after the other host has vanished, which releases the
 * session's locks or its waiting client. Keepalive covers an idle connection, and the
 * retransmission count one with data in flight. TCP_USER_TIMEOUT would also disconnect a slow
 * reader.
 */
public final class DeadPeerWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DeadPeerWatch.class);
  private static final int IDLE_SECONDS = 2;
  private static final int PROBES = 4;
  private static final int MAX_RETRANSMITS = 4;

  private DeadPeerWatch() {}

  /** Watches an epoll socket, from the given loop, until it is closed. */
  public static void start(EventLoop loop, Channel channel) {
    EpollSocketChannel socket = (EpollSocketChannel) channel;
    socket.config().setTcpNoDelay(true).setKeepAlive(true);
    socket.config().setTcpKeepIdle(IDLE_SECONDS).setTcpKeepIntvl(1).setTcpKeepCnt(PROBES);
    check(loop, socket);
  }

  private static void check(EventLoop loop, EpollSocketChannel socket) {
    try {
      if (socket.isOpen() && socket.tcpInfo().retransmits() > MAX_RETRANSMITS) {
        var _ = socket.close();
      } else if (socket.isOpen()) {
        var _ = loop.schedule(() -> check(loop, socket), 1, TimeUnit.SECONDS);
      }
    } catch (ChannelException e) {
      LOG.debug("{} was closed during its check", socket, e);
    }
  }
}
