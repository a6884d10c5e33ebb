package io.polarj.platform.net;

import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Socket options for epoll connections between nodes. The kernel's defaults suit the internet: a
 * lone lost packet is retransmitted after 200 ms, because the peer may delay its acknowledgement
 * that long. Nodes are at most a millisecond apart, and one lost packet stalls a transaction.
 */
final class SocketTuning {
  private static final Logger LOG = LoggerFactory.getLogger(SocketTuning.class);
  private static final int IPPROTO_TCP = 6;

  /** Since Linux 6.15. The kernel's minimum is two ticks, which is 8 ms at 250 Hz. */
  static final ChannelOption<Integer> RESEND_AFTER_MICROS =
      new IntegerUnixChannelOption("TCP_RTO_MIN_US", IPPROTO_TCP, 45);

  static final ChannelOption<Integer> ACKNOWLEDGE_WITHIN_MICROS =
      new IntegerUnixChannelOption("TCP_DELACK_MAX_US", IPPROTO_TCP, 46);

  static final int RESEND_MICROS = 12_000;
  static final int ACKNOWLEDGE_MICROS = 8_000;

  private SocketTuning() {}

  /** Applies the options to either end of a connection. */
  static void apply(SocketChannel channel, TcpSettings settings) {
    channel.config().setOption(EpollChannelOption.TCP_USER_TIMEOUT, settings.userTimeoutMillis());
    try {
      channel.config().setOption(ACKNOWLEDGE_WITHIN_MICROS, ACKNOWLEDGE_MICROS);
      channel.config().setOption(RESEND_AFTER_MICROS, RESEND_MICROS);
    } catch (ChannelException olderKernel) {
      LOG.debug("a lost packet may cost 200 ms: {}", olderKernel.getMessage());
    }
  }
}
