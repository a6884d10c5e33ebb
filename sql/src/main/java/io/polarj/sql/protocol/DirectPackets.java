package io.polarj.sql.protocol;

import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.handler.ssl.SslContext;
import io.polarj.sql.monitor.SessionStatistics;
import io.polarj.sql.monitor.StatusCounter;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The packets of a client that is connected to this node. */
final class DirectPackets implements PacketChannel {
  private final BlockingChannel<PacketFramer.Packet> io;
  private final SessionStatistics statistics;
  private final SslContext tls;
  private final PacketWriter writer;
  private PacketFramer framer = new PacketFramer(PacketFramer.LOGIN_LIMIT_BYTES);
  private LongSupplier writeTimeoutSeconds = () -> 60;
  private volatile BooleanSupplier drained = () -> false;

  /** {@code tls} is null if the node offers none. The calling thread becomes the owner. */
  DirectPackets(
      Channel accepted, IoHandlerFactory ioHandlers, SslContext tls, SessionStatistics statistics) {
    this.statistics = statistics;
    this.tls = tls;
    io =
        new BlockingChannel<>(
            accepted,
            ioHandlers,
            PacketFramer.Packet.class,
            packet -> packet.payload().release(),
            framer);
    writer =
        new PacketWriter(
            accepted.alloc(),
            bytes -> accepted.write(bytes, accepted.voidPromise()),
            () -> {
              io.flush();
              io.awaitWritable(writeTimeoutSeconds);
            },
            statistics);
  }

  @Override
  public PacketWriter writer() {
    return writer;
  }

  @Override
  public void trust(int packetLimitBytes, LongSupplier netWriteTimeoutSeconds) {
    framer.limitBytes(packetLimitBytes);
    writeTimeoutSeconds = netWriteTimeoutSeconds;
  }

  @Override
  public PacketFramer.Packet read(long idleSeconds, long stallSeconds) throws Closed {
    PacketFramer.Packet packet =
        io.read(idleSeconds, stallSeconds, framer::partialBytes, () -> drained.getAsBoolean());
    if (packet == null) {
      throw new Closed("the server is draining", null);
    }
    statistics.add(
        StatusCounter.BYTES_RECEIVED, (long) HEADER_BYTES + packet.payload().readableBytes());
    return packet;
  }

  @Override
  public boolean offersTls() {
    return tls != null;
  }

  @Override
  public void startTls() throws Closed {
    if (io.channel().pipeline().context(framer) == null) {
      throw new Closed("closed", null);
    }
    framer = framer.startTls(io.channel().pipeline(), tls);
  }

  @Override
  public void flush() {
    writer.handOver();
    io.flush();
  }

  @Override
  public void close() {
    io.close();
  }

  @Override
  public void shutDown() {
    writer.handOver();
    writer.release();
    io.shutDown();
  }

  /** Makes {@link #read} end the connection once the condition holds. Thread-safe. */
  void closeWhen(BooleanSupplier condition) {
    drained = condition;
    io.wakeUp();
  }
}
