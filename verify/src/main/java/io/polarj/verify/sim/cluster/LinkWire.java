package io.polarj.verify.sim.cluster;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.polarj.sql.protocol.link.LinkCodec;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.verify.sim.os.Tcp;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Converts the frames of one end of a link between the proxy and a node. */
@NullMarked
final class LinkWire {
  /** As Linux's defaults and {@code DeadPeerWatch} have it. */
  static final Tcp.Options OPTIONS =
      new Tcp.Options(
          Duration.ofSeconds(30), Duration.ofMillis(200), Duration.ofMillis(5500), true);

  private final EmbeddedChannel channel = new EmbeddedChannel(new LinkCodec());

  byte[] encode(LinkFrame frame) {
    LinkCodec.write(channel, frame);
    channel.flush();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (ByteBuf part; (part = channel.readOutbound()) != null; part.release()) {
      bytes.writeBytes(ByteBufUtil.getBytes(part));
    }
    return bytes.toByteArray();
  }

  LinkFrame decode(byte[] bytes) {
    channel.writeInbound(Unpooled.wrappedBuffer(bytes));
    return channel.readInbound();
  }
}
