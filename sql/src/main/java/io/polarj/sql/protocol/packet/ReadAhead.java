package io.polarj.sql.protocol.packet;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the packets that have arrived before their turn, and stops reading from the socket while
 * there is no memory for them. Up to that point, a client may send commands without reading the
 * replies. Confined to the channel's event loop.
 */
@NullMarked
public final class ReadAhead extends ChannelInboundHandlerAdapter {
  private static final long PACKET_BYTES = 128;
  private static final long UNCOUNTED_BYTES = 2 * PacketFramer.UNCOUNTED_BYTES;

  private final Channel channel;
  private final Allocation memory;
  private long queuedBytes;
  private boolean paused;

  public ReadAhead(Channel channel, ConnectionMemory memory) {
    this.channel = channel;
    this.memory = memory.allocate();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof PacketFramer.Packet packet) {
      queuedBytes += sizeOf(packet);
      count();
    }
    context.fireChannelRead(message);
  }

  /** Call it when a packet's turn has come, before its payload is read. */
  public void taken(PacketFramer.Packet packet) {
    queuedBytes -= sizeOf(packet);
    count();
  }

  private void count() {
    boolean full = !memory.tryResize(Math.max(0, queuedBytes - UNCOUNTED_BYTES));
    if (full != paused) {
      paused = full;
      channel.config().setAutoRead(!full);
    }
  }

  /** The framer counts the payload of a larger packet. */
  private static long sizeOf(PacketFramer.Packet packet) {
    return PACKET_BYTES + Math.min(packet.payload().readableBytes(), PacketFramer.UNCOUNTED_BYTES);
  }
}
