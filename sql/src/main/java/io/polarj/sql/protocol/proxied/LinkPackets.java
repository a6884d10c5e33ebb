package io.polarj.sql.protocol.proxied;

import io.netty.buffer.ByteBuf;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.link.ProxiedTls;
import io.polarj.sql.protocol.packet.Compression;
import io.polarj.sql.protocol.packet.PacketChannel;
import io.polarj.sql.protocol.packet.PacketFramer;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.session.ClientTls;
import io.polarj.sql.session.Redirect;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.SessionStatistics;
import io.polarj.sql.session.move.SessionMove;
import java.util.function.LongSupplier;

/**
 * The packets of a client that is connected to the proxy, which frames them and provides TLS and
 * compression.
 */
final class LinkPackets implements PacketChannel {
  /** Bounds what the proxy must buffer of a large row. */
  private static final int MAX_DATA_BYTES = 256 * 1024;

  private final LinkEnd io;
  private final boolean tls;
  private final boolean compression;
  private final boolean marksLastData;
  private final SessionStatistics statistics;
  private final PacketWriter writer;
  private final SessionMove move;
  private LongSupplier writeTimeoutSeconds = () -> 60;
  private ClientTls established = ClientTls.NONE;
  private boolean reporting;
  private boolean aborted;

  LinkPackets(LinkEnd io, LinkFrame.Open open, Session session) {
    this.io = io;
    this.tls = open.tls();
    this.marksLastData = open.sessionKey() != 0;
    this.compression = open.compression();
    this.statistics = session.statistics();
    this.move = session.placement().move();
    writer =
        new PacketWriter(
            io.allocator(),
            this::writeData,
            () -> {
              io.flush();
              io.awaitWritable(writeTimeoutSeconds);
            },
            session);
  }

  private void writeData(ByteBuf bytes) {
    if (!reporting) {
      move.pin();
    }
    try {
      while (bytes.isReadable()) {
        int length = Math.min(bytes.readableBytes(), MAX_DATA_BYTES);
        ByteBuf part = bytes.readSlice(length);
        boolean complete = !bytes.isReadable();
        io.write(new LinkFrame.Data(part, reporting && complete, rowSequence(complete)));
      }
    } finally {
      bytes.release();
    }
  }

  private int rowSequence(boolean complete) {
    if (!marksLastData || !writer.inResult() || (reporting && complete)) {
      return LinkFrame.Data.NO_ROW;
    }
    return complete && writer.betweenRows()
        ? (writer.mark().sequence() - 1) & 0xff
        : LinkFrame.Data.MID_ROW;
  }

  /** Sends the gathered packets and then the frame, in one system call. */
  void send(LinkFrame frame) {
    reporting =
        marksLastData && (frame instanceof LinkFrame.Report || frame instanceof LinkFrame.Progress);
    writer.inResult(reporting);
    writer.handOver();
    writer.inResult(false);
    reporting = false;
    io.write(frame);
    io.flush();
  }

  /**
   * Sends a frame ahead of the gathered packets, and waits until the proxy returns it. Otherwise it
   * ends the link, but not the client's connection, and throws.
   */
  void confirm(LinkFrame frame) {
    io.write(frame);
    io.flush();
    try {
      LinkFrame answer = io.read(writeTimeoutSeconds.getAsLong(), () -> false);
      if (!frame.equals(answer)) {
        LinkServer.release(answer);
        throw new Closed("the client disconnected", null);
      }
    } catch (Closed e) {
      io.close();
      aborted = true;
      throw new SqlException(SqlError.NET_ERROR_ON_WRITE, "The proxy does not answer", e);
    }
  }

  /** Unlike an error, the redirect passes through the condition handlers of a procedure. */
  void confirmOrRedirect(LinkFrame frame) {
    try {
      confirm(frame);
    } catch (SqlException e) {
      throw new Redirect(Redirect.Reason.UNAVAILABLE, e);
    }
  }

  /** Whether a confirmation has failed. */
  boolean aborted() {
    return aborted;
  }

  PacketFramer.Packet unwrap(LinkFrame.Command command) {
    statistics.add(
        StatusCounter.BYTES_RECEIVED, (long) HEADER_BYTES + command.payload().readableBytes());
    return new PacketFramer.Packet(command.payload(), command.sequence(), command.discard());
  }

  @Override
  public PacketWriter writer() {
    return writer;
  }

  /** The proxy enforces the packet limit, which it learns from each report. */
  @Override
  public void applySessionLimits(int packetLimitBytes, LongSupplier netWriteTimeoutSeconds) {
    writeTimeoutSeconds = netWriteTimeoutSeconds;
  }

  @Override
  public PacketFramer.Packet read(long idleSeconds, long stallSeconds) throws Closed {
    send(Signal.WANT_PACKET);
    if (io.read(idleSeconds, () -> false) instanceof LinkFrame.Command command) {
      established = ProxiedTls.of(command);
      return unwrap(command);
    }
    throw new Closed("the client disconnected", null);
  }

  @Override
  public boolean offersTls() {
    return tls;
  }

  @Override
  public void startTls() {
    send(Signal.START_TLS);
  }

  @Override
  public ClientTls tls() {
    return established;
  }

  @Override
  public boolean offersCompression() {
    return compression;
  }

  @Override
  public void startCompression(Compression chosen) {
    send(new LinkFrame.StartCompression(chosen));
  }

  /** Every wait for the client and every reply ends with a frame, which flushes. */
  @Override
  public void flush() {
    writer.handOver();
  }

  @Override
  public boolean abandoned() {
    return io.abandoned();
  }

  @Override
  public void pause(long nanos) throws Closed {
    writer.handOver();
    io.flush();
    io.awaitWritable(writeTimeoutSeconds);
    io.pause(nanos);
  }

  @Override
  public void close() {
    io.signal(Signal.CLOSE);
    io.close();
  }

  @Override
  public void shutDown() {
    writer.handOver();
    writer.release();
  }
}
