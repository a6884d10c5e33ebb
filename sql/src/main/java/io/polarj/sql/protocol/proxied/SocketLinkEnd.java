package io.polarj.sql.protocol.proxied;

import io.netty.buffer.ByteBufAllocator;
import io.polarj.sql.protocol.link.LinkCodec;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.packet.BlockingChannel;
import io.polarj.sql.protocol.packet.PacketChannel.Closed;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A link from a proxy in another process. */
record SocketLinkEnd(BlockingChannel<LinkFrame> io) implements LinkEnd {
  @Override
  public ByteBufAllocator allocator() {
    return io.channel().alloc();
  }

  @Override
  public LinkFrame read(long timeoutSeconds, BooleanSupplier stop) throws Closed {
    return io.read(timeoutSeconds, stop);
  }

  @Override
  public void write(LinkFrame frame) {
    LinkCodec.write(io.channel(), frame);
  }

  @Override
  public void flush() {
    io.flush();
  }

  @Override
  public void signal(LinkFrame.Signal signal) {
    write(signal);
    io.channel().flush();
  }

  @Override
  public void awaitWritable(LongSupplier timeoutSeconds) {
    io.awaitWritable(timeoutSeconds);
  }

  @Override
  public boolean abandoned() {
    return io.abandoned();
  }

  @Override
  public void pause(long nanos) throws Closed {
    io.pause(nanos);
  }

  @Override
  public void wakeUp() {
    io.wakeUp();
  }

  @Override
  public void close() {
    io.close();
  }

  @Override
  public void shutDown() {
    io.shutDown();
  }
}
