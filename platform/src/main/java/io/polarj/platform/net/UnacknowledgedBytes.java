package io.polarj.platform.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.epoll.EpollSocketChannel;
import io.polarj.platform.linux.Syscall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * Measures the bytes written to a connection that the peer's kernel has not acknowledged, with one
 * cheap ioctl. Without epoll, or within a host, it counts only the bytes that the socket has not
 * accepted. Confined to the owner's loop, which with epoll also closes the socket, so the
 * descriptor cannot have been reused.
 */
final class UnacknowledgedBytes {
  private static final long SIOCOUTQ = 0x5411;

  private final MemorySegment answer = Arena.ofAuto().allocate(ValueLayout.JAVA_INT);

  long of(Channel channel) {
    ChannelOutboundBuffer unwritten = channel.unsafe().outboundBuffer();
    if (unwritten == null) {
      return 0; // closed
    }
    boolean known =
        channel instanceof EpollSocketChannel socket
            && Syscall.IOCTL.call(socket.fd().intValue(), SIOCOUTQ, answer.address()) == 0;
    return unwritten.totalPendingWriteBytes() + (known ? answer.get(ValueLayout.JAVA_INT, 0) : 0);
  }
}
