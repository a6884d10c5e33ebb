package io.polarj.sql.protocol.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import io.polarj.sql.protocol.link.LinkFrame.Activity;
import io.polarj.sql.protocol.link.LinkFrame.Cancel;
import io.polarj.sql.protocol.link.LinkFrame.Command;
import io.polarj.sql.protocol.link.LinkFrame.Data;
import io.polarj.sql.protocol.link.LinkFrame.Open;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.link.LinkFrame.Purpose;
import io.polarj.sql.protocol.link.LinkFrame.Report;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.link.LinkFrame.Status;
import io.polarj.sql.protocol.link.LinkFrame.Ticket;
import io.polarj.sql.protocol.packet.Compression;
import io.polarj.sql.protocol.packet.Discard;
import io.polarj.sql.session.FileExport;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import io.polarj.sql.session.transfer.StateChange;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * The wire form of a {@link LinkFrame}: a 32-bit length, a type byte and the fields. An instance
 * decodes one link. The receiver releases the buffer of a {@link Command} or {@link Data} frame.
 */
public final class LinkCodec extends ByteToMessageDecoder {
  /** Covers the frames and the encoding of the session state. */
  private static final int VERSION = 1;

  private static final int NULL = -1;
  private static final int MAX_COPIED_BYTES = 16 * 1024;

  private static final int OPEN = 1;
  private static final int CANCEL = 2;
  private static final int COMMAND = 3;
  private static final int ACTIVITY = 4;
  private static final int DATA = 5;
  private static final int REPORT = 6;
  private static final int SIGNAL = 7;
  private static final int START_COMPRESSION = 8;
  private static final int POSITION = 9;
  private static final int COMMAND_WITH_POSITION = 10;
  private static final int LAST_DATA = 11;
  private static final int SUSPENDED = 12;
  private static final int ROW_DATA = 13;
  private static final int MID_ROW_DATA = 14;
  private static final int PROGRESS = 15;
  private static final int EXPORT = 16;
  private static final int INQUIRY = 17;

  /** The flags of a command. */
  private static final int ASIDE = 1;

  private static final int DECLINE_REPORT = 2;
  private static final int RESTRICTED = 4;
  private static final int TICKET = 8;

  private static final Discard[] DISCARDS = Discard.values();
  private static final Outcome[] OUTCOMES = Outcome.values();
  private static final StateKey.Kind[] KINDS = StateKey.Kind.values();

  /** Writes a frame without flushing. The caller keeps its reference to the frame's buffer. */
  public static void write(Channel channel, LinkFrame frame) {
    ByteBuf tail =
        switch (frame) {
          case Command command -> command.payload();
          case Data data -> data.bytes();
          default -> Unpooled.EMPTY_BUFFER;
        };
    boolean copy = tail.readableBytes() <= MAX_COPIED_BYTES;
    ByteBuf out = channel.alloc().ioBuffer(128 + (copy ? tail.readableBytes() : 0)).writeInt(0);
    writeFields(out, frame);
    out.setInt(0, out.readableBytes() - Integer.BYTES + tail.readableBytes());
    if (copy) {
      out.writeBytes(tail, tail.readerIndex(), tail.readableBytes());
    }
    var _ = channel.write(out, channel.voidPromise());
    if (!copy) {
      var _ = channel.write(tail.retainedDuplicate(), channel.voidPromise());
    }
  }

  private static void writeFields(ByteBuf out, LinkFrame frame) {
    switch (frame) {
      case Open open -> {
        out.writeByte(OPEN).writeByte(VERSION).writeByte(open.purpose().ordinal());
        out.writeLong(open.connectionId());
        writeBytes(out, open.client().getAddress());
        writeChanges(out.writeBoolean(open.tls()), open.state());
        out.writeBoolean(open.compression())
            .writeLong(open.sessionKey())
            .writeLong(open.suspension());
      }
      case LinkFrame.Suspended(long token) -> out.writeByte(SUSPENDED).writeLong(token);
      case LinkFrame.Export(FileExport file) -> writeExport(out.writeByte(EXPORT), file);
      case LinkFrame.Inquiry(long sessionKey, Ticket ticket) ->
          writeTicket(out.writeByte(INQUIRY).writeLong(sessionKey), ticket);
      case Cancel cancel -> out.writeByte(CANCEL).writeLong(cancel.connectionId());
      case Command command -> {
        if (command.latestCommit().equals(Position.NONE)) {
          out.writeByte(COMMAND);
        } else {
          writePosition(out.writeByte(COMMAND_WITH_POSITION), command.latestCommit());
        }
        out.writeByte(command.sequence());
        out.writeByte(command.discard().ordinal());
        out.writeByte(
            (command.aside() ? ASIDE : 0)
                | (command.declineReport() ? DECLINE_REPORT : 0)
                | (command.restricted() ? RESTRICTED : 0)
                | (command.ticket().present() ? TICKET : 0));
        if (command.ticket().present()) {
          writeTicket(out, command.ticket());
        }
        writeChanges(out, command.changes());
      }
      case Position position -> writePosition(out.writeByte(POSITION), position);
      case Activity activity -> {
        writeText(out.writeByte(ACTIVITY), activity.node());
        writeText(out, activity.sql());
        out.writeLong(activity.elapsedMillis());
      }
      case Data data when data.rowSequence() == Data.MID_ROW -> out.writeByte(MID_ROW_DATA);
      case Data data when data.rowSequence() != Data.NO_ROW ->
          out.writeByte(ROW_DATA).writeByte(data.rowSequence());
      case Data data -> out.writeByte(data.last() ? LAST_DATA : DATA);
      case LinkFrame.StartCompression(Compression chosen) ->
          out.writeByte(START_COMPRESSION)
              .writeByte(chosen.algorithm().ordinal())
              .writeByte(chosen.level());
      case Report report -> writeReport(out.writeByte(REPORT), report);
      case LinkFrame.Progress(Report report, int headerBytes, int restBytes) ->
          writeReport(out.writeByte(PROGRESS).writeInt(headerBytes).writeInt(restBytes), report);
      case Signal signal -> out.writeByte(SIGNAL).writeByte(signal.ordinal());
    }
  }

  private static void writeReport(ByteBuf out, Report report) {
    Status status = report.status();
    out.writeByte(report.outcome().ordinal());
    out.writeBoolean(status.holdsNode()).writeBoolean(status.withholds());
    out.writeBoolean(status.autocommit()).writeBoolean(status.readOnly());
    out.writeInt(status.waitTimeoutSeconds()).writeInt(status.maxPacketBytes());
    writeChanges(out, report.changes());
    writeBytes(out.writeBoolean(report.endedTransaction()), report.rest());
    out.writeByte(report.restSequence()).writeBoolean(status.strict());
    out.writeBoolean(status.declinesReports()).writeBoolean(status.restrictsReads());
    writePosition(out.writeBoolean(status.restartable()), status.receiptPosition());
    out.writeBoolean(status.clientReplays()).writeBoolean(status.holdsReceipt());
  }

  private static void writeTicket(ByteBuf out, Ticket ticket) {
    writePosition(out.writeLong(ticket.number()), ticket.lostAfter());
    out.writeBoolean(ticket.transactionLost()).writeBoolean(ticket.rowsSent());
    out.writeBoolean(ticket.announcesCommit()).writeInt(ticket.exports().size());
    for (FileExport file : ticket.exports()) {
      writeExport(out, file);
    }
  }

  private static void writeExport(ByteBuf out, FileExport file) {
    writeText(out, file.name());
    writeText(out.writeLong(file.id()), file.identity());
  }

  private static void writePosition(ByteBuf out, Position position) {
    out.writeLong(position.lsn()).writeLong(position.timeline());
  }

  private static void writeChanges(ByteBuf out, List<StateChange> changes) {
    long valueBytes = 0;
    for (StateChange change : changes) {
      valueBytes += change.value() == null ? 0 : change.value().length;
    }
    // Netty grows a large buffer by 4 MiB at a time, which would copy it quadratically.
    out.ensureWritable(Math.toIntExact(valueBytes)).writeInt(changes.size());
    for (StateChange change : changes) {
      writeText(out.writeByte(change.key().kind().ordinal()), change.key().name());
      writeBytes(out, change.value());
    }
  }

  private static void writeText(ByteBuf out, String text) {
    writeBytes(out, new StateWriter().text(text).toBytes());
  }

  private static void writeBytes(ByteBuf out, byte[] bytes) {
    if (bytes == null) {
      out.writeInt(NULL);
    } else {
      out.writeInt(bytes.length).writeBytes(bytes);
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws UnknownHostException {
    if (in.readableBytes() <= Integer.BYTES) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    int type = in.getByte(in.readerIndex() + Integer.BYTES);
    if (length < 1 || type < OPEN || type > INQUIRY) {
      in.skipBytes(in.readableBytes());
      throw new CorruptedFrameException("the peer does not speak the proxy link protocol");
    }
    int missing = length - (in.readableBytes() - Integer.BYTES);
    if (missing <= 0) {
      out.add(read(type, in.skipBytes(Integer.BYTES + 1).readSlice(length - 1)));
    } else if (in.refCnt() == 1) { // Otherwise another thread may be reading an earlier frame.
      in.ensureWritable(missing, false);
    }
  }

  private static LinkFrame read(int type, ByteBuf in) throws UnknownHostException {
    return switch (type) {
      case OPEN -> readOpen(in);
      case SUSPENDED -> new LinkFrame.Suspended(in.readLong());
      case EXPORT -> new LinkFrame.Export(readExport(in));
      case INQUIRY -> new LinkFrame.Inquiry(in.readLong(), readTicket(in));
      case CANCEL -> new Cancel(in.readLong());
      case POSITION -> readPosition(in);
      case COMMAND, COMMAND_WITH_POSITION -> {
        Position latestCommit = type == COMMAND ? Position.NONE : readPosition(in);
        int sequence = in.readUnsignedByte();
        Discard discard = DISCARDS[in.readByte()];
        int flags = in.readByte();
        Ticket ticket = (flags & TICKET) == 0 ? Ticket.NONE : readTicket(in);
        List<StateChange> changes = readChanges(in);
        yield new Command(
            in.retainedSlice(),
            sequence,
            discard,
            (flags & ASIDE) != 0,
            (flags & DECLINE_REPORT) != 0,
            (flags & RESTRICTED) != 0,
            changes,
            latestCommit,
            ticket);
      }
      case ACTIVITY -> new Activity(readText(in), readText(in), in.readLong());
      case DATA, LAST_DATA -> new Data(in.retainedSlice(), type == LAST_DATA);
      case MID_ROW_DATA -> new Data(in.retainedSlice(), false, Data.MID_ROW);
      case ROW_DATA -> {
        int sequence = in.readUnsignedByte();
        yield new Data(in.retainedSlice(), false, sequence);
      }
      case START_COMPRESSION ->
          new LinkFrame.StartCompression(
              new Compression(Compression.Algorithm.values()[in.readByte()], in.readByte()));
      case REPORT -> readReport(in);
      case PROGRESS -> {
        int headerBytes = in.readInt();
        int restBytes = in.readInt();
        yield new LinkFrame.Progress(readReport(in), headerBytes, restBytes);
      }
      default -> Signal.values()[in.readByte()];
    };
  }

  private static Ticket readTicket(ByteBuf in) {
    return new Ticket(
        in.readLong(),
        readPosition(in),
        in.readBoolean(),
        in.readBoolean(),
        in.readBoolean(),
        readExports(in));
  }

  private static List<FileExport> readExports(ByteBuf in) {
    List<FileExport> files = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      files.add(readExport(in));
    }
    return files;
  }

  private static FileExport readExport(ByteBuf in) {
    return new FileExport(readText(in), in.readLong(), readText(in));
  }

  private static Position readPosition(ByteBuf in) {
    return new Position(in.readLong(), in.readLong());
  }

  private static Report readReport(ByteBuf in) {
    Outcome outcome = OUTCOMES[in.readByte()];
    boolean holdsNode = in.readBoolean();
    boolean withholds = in.readBoolean();
    boolean autocommit = in.readBoolean();
    boolean readOnly = in.readBoolean();
    int waitTimeoutSeconds = in.readInt();
    int maxPacketBytes = in.readInt();
    List<StateChange> changes = readChanges(in);
    boolean endedTransaction = in.readBoolean();
    byte[] rest = readBytes(in);
    int restSequence = in.readUnsignedByte();
    boolean strict = in.isReadable() && in.readBoolean(); // Release 0.4 ends before it.
    boolean declinesReports = in.isReadable() && in.readBoolean();
    boolean restrictsReads = in.isReadable() && in.readBoolean();
    boolean restartable = in.isReadable() && in.readBoolean();
    Position receiptPosition = in.isReadable() ? readPosition(in) : Position.NONE;
    boolean clientReplays = in.isReadable() && in.readBoolean();
    boolean holdsReceipt = in.isReadable() && in.readBoolean();
    Status status =
        new Status(
            holdsNode,
            withholds,
            autocommit,
            readOnly,
            waitTimeoutSeconds,
            maxPacketBytes,
            strict,
            declinesReports,
            restrictsReads,
            restartable,
            receiptPosition,
            clientReplays,
            holdsReceipt);
    return new Report(outcome, status, changes, endedTransaction, rest, restSequence);
  }

  private static Open readOpen(ByteBuf in) throws UnknownHostException {
    int version = in.readByte();
    if (version != VERSION) {
      throw new CorruptedFrameException(
          "the proxy uses link version %d and this node version %d; upgrade the older one"
              .formatted(version, VERSION));
    }
    return new Open(
        Purpose.values()[in.readByte()],
        in.readLong(),
        InetAddress.getByAddress(readBytes(in)),
        in.readBoolean(),
        readChanges(in),
        in.isReadable() && in.readBoolean(),
        in.isReadable() ? in.readLong() : 0,
        in.isReadable() ? in.readLong() : 0);
  }

  private static List<StateChange> readChanges(ByteBuf in) {
    int count = in.readInt();
    if (count == 0) {
      return List.of();
    }
    List<StateChange> changes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      changes.add(new StateChange(KINDS[in.readByte()].key(readText(in)), readBytes(in)));
    }
    return changes;
  }

  private static String readText(ByteBuf in) {
    return new StateReader(readBytes(in)).text();
  }

  private static byte[] readBytes(ByteBuf in) {
    int length = in.readInt();
    return length == NULL ? null : ByteBufUtil.getBytes(in.readSlice(length));
  }
}
