package io.polarj.sql.protocol;

import io.netty.channel.Channel;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.protocol.packet.BlockingChannel;
import io.polarj.sql.protocol.packet.Compression;
import io.polarj.sql.protocol.packet.CompressionCodec;
import io.polarj.sql.protocol.packet.EstablishedTls;
import io.polarj.sql.protocol.packet.PacketChannel;
import io.polarj.sql.protocol.packet.PacketFramer;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.protocol.packet.ReadAhead;
import io.polarj.sql.session.ClientTls;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.SessionStatistics;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The packets of a client that is connected to this node. */
final class DirectPackets implements PacketChannel {
  /** Decompression stops this many packets ahead of the session. */
  private static final int MAX_BACKLOG = 4;

  private final BlockingChannel<PacketFramer.Packet> io;
  private final SessionStatistics statistics;
  private final ServerContext server;
  private final PacketWriter writer;
  private final ConnectionMemory memory;
  private final ReadAhead readAhead;
  private PacketFramer framer;
  private CompressionCodec compression;
  private long countedReceived;
  private long countedSent;
  private LongSupplier writeTimeoutSeconds = () -> 60;
  private volatile BooleanSupplier drained = () -> false;

  /** The calling thread becomes the owner. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write reaches the pipeline.
  DirectPackets(Channel accepted, ServerContext server, Session session) {
    this.statistics = session.statistics();
    this.memory = session.memory();
    this.readAhead = new ReadAhead(accepted, memory);
    this.framer = new PacketFramer(PacketFramer.LOGIN_LIMIT_BYTES, memory);
    this.server = server;
    io =
        new BlockingChannel<>(
            accepted,
            PacketFramer.Packet.class,
            packet -> packet.payload().release(),
            framer,
            readAhead);
    writer =
        new PacketWriter(
            accepted.alloc(),
            bytes -> accepted.write(bytes, accepted.voidPromise()),
            () -> {
              io.flush();
              io.awaitWritable(writeTimeoutSeconds);
            },
            session);
  }

  @Override
  public PacketWriter writer() {
    return writer;
  }

  @Override
  public void applySessionLimits(int packetLimitBytes, LongSupplier netWriteTimeoutSeconds) {
    framer.limitBytes(packetLimitBytes);
    writeTimeoutSeconds = netWriteTimeoutSeconds;
  }

  /** Waits until the client has taken most of the output. Unread replies would pile up. */
  void prepareRead() {
    if (io.channel().isActive() && !io.channel().isWritable()) {
      io.awaitWritable(writeTimeoutSeconds);
    }
    if (compression != null) {
      compression.deliver();
    }
  }

  /** See {@link BlockingChannel#releaseThreadIfIdle}. Call it after {@link #prepareRead}. */
  boolean releaseThreadIfIdle(long idleSeconds, Runnable resume) {
    return io.releaseThreadIfIdle(
        idleSeconds,
        /* holdsState= */ false,
        () -> progress() != 0 || drained.getAsBoolean(),
        resume);
  }

  @Override
  public PacketFramer.Packet read(long idleSeconds, long stallSeconds) throws Closed {
    prepareRead();
    PacketFramer.Packet packet =
        io.read(idleSeconds, stallSeconds, this::progress, () -> drained.getAsBoolean());
    if (packet == null) {
      throw new Closed("the server is draining", null);
    }
    readAhead.taken(packet);
    if (compression == null) {
      statistics.add(
          StatusCounter.BYTES_RECEIVED, (long) HEADER_BYTES + packet.payload().readableBytes());
    } else {
      countCompressedBytes();
    }
    return packet;
  }

  /** Zero until a part of the next packet has arrived, and different after each further part. */
  private long progress() {
    return compression == null
        ? framer.partialBytes()
        : framer.partialBytes() + compression.receivedBytes() - countedReceived;
  }

  private void countCompressedBytes() {
    statistics.add(StatusCounter.BYTES_RECEIVED, compression.receivedBytes() - countedReceived);
    statistics.add(StatusCounter.BYTES_SENT, compression.sentBytes() - countedSent);
    countedReceived = compression.receivedBytes();
    countedSent = compression.sentBytes();
  }

  @Override
  public boolean offersCompression() {
    return true;
  }

  @Override
  public void startCompression(Compression chosen) {
    writer.handOver();
    writer.stopCountingBytes();
    compression =
        CompressionCodec.install(
            io.channel().pipeline(), chosen, memory, () -> io.backlog() < MAX_BACKLOG);
  }

  @Override
  public boolean offersTls() {
    return server.tls() != null;
  }

  @Override
  public void startTls() throws Closed {
    if (io.channel().pipeline().context(framer) == null) {
      throw new Closed("closed", null);
    }
    framer = framer.startTls(io.channel().pipeline(), server.newTlsHandler(io.channel().alloc()));
  }

  @Override
  public ClientTls tls() {
    return EstablishedTls.of(
        io.channel().pipeline(), io.channel().attr(MySqlServer.RELAYED_CLIENT).get() != null);
  }

  @Override
  public void flush() {
    writer.handOver();
    io.flush();
  }

  @Override
  public boolean abandoned() {
    return io.abandoned();
  }

  @Override
  public void pause(long nanos) throws Closed {
    flush();
    io.awaitWritable(writeTimeoutSeconds);
    io.pause(nanos);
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
