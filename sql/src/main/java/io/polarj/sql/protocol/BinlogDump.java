package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.Engine;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.expr.Values;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.protocol.packet.PacketChannel;
import io.polarj.sql.protocol.packet.PacketReader;
import io.polarj.sql.protocol.reply.ReplyWriter;
import io.polarj.sql.session.BinlogFormat;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionBinlog;
import io.polarj.sql.session.binlog.DumpRequest;
import io.polarj.sql.value.gtid.GtidSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves COM_BINLOG_DUMP and COM_BINLOG_DUMP_GTID. The connection ends with the dump. A slow
 * consumer blocks only its own thread, and keeps nothing in the engine meanwhile. Single use.
 */
final class BinlogDump {
  private static final Logger LOG = LoggerFactory.getLogger(BinlogDump.class);
  private static final int NON_BLOCKING = 1;
  private static final long MIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long MAX_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

  private final PacketChannel channel;
  private final ReplyWriter reply;
  private final Session session;
  private final DumpRequest request;
  private final boolean endless;

  /** Reads the command. */
  BinlogDump(
      PacketChannel channel, ReplyWriter reply, Session session, PacketReader in, boolean byGtid) {
    this.channel = channel;
    this.reply = reply;
    this.session = session;
    session.placement().requirePrimary();
    session.privileges().requireGlobal(Privilege.REPLICATION_SLAVE);
    long offset = byGtid ? 0 : Integer.toUnsignedLong(in.readInt());
    int flags = in.readShort();
    int serverId = in.readInt();
    endless = (flags & NON_BLOCKING) == 0 && serverId != 0;
    request =
        byGtid
            ? new DumpRequest(
                fileName(in.readBytes(in.readInt())),
                in.readLong(),
                GtidSet.decode(in.readBytes(in.readInt())))
            : new DumpRequest(fileName(in.readRest()), offset, null);
  }

  /** COM_REGISTER_SLAVE: lists the client in SHOW REPLICAS. */
  static void register(Session session, PacketReader in) {
    session.placement().requirePrimary();
    session.privileges().requireGlobal(Privilege.REPLICATION_SLAVE);
    long serverId = Integer.toUnsignedLong(in.readInt());
    String host = text(in.readBytes(in.readByte()));
    in.readBytes(in.readByte()); // user
    in.readBytes(in.readByte()); // password
    String uuid = setting(session, "replica_uuid", "slave_uuid").orElse("");
    session.binlog().register(new SessionBinlog.Replica(serverId, host, in.readShort(), uuid));
  }

  /** Some clients end the name with a zero byte. */
  private static String fileName(byte[] bytes) {
    return text(bytes).split("\0", 2)[0];
  }

  private static String text(byte[] bytes) {
    return new String(bytes, UTF_8);
  }

  /** Consumers announce their settings in user variables, under a current or a former name. */
  private static Optional<String> setting(Session session, String... names) {
    return Stream.of(names)
        .map(variable -> session.variables().user(variable).value())
        .filter(Objects::nonNull)
        .map(Values::toText)
        .findFirst();
  }

  /** Returns at the end of a finite dump, after an error, or once {@code leaving} holds. */
  void run(ServerInfo server, BooleanSupplier leaving) throws PacketChannel.Closed {
    session.binlog().dumping(request.executed() != null);
    try {
      send(open(), server, leaving);
    } catch (EngineException.BinlogUnavailable | EngineException.Corruption e) {
      fail(ReplicationError.SOURCE_FATAL_ERROR_READING_BINLOG.with(e.getMessage()));
    } catch (EngineException e) {
      fail(EngineErrors.translated(e, "", ""));
    } catch (SqlException e) {
      fail(e);
    }
    channel.flush();
  }

  private void fail(SqlException error) {
    LOG.info("connection {}: the binlog dump ends: {}", session.connectionId(), error.getMessage());
    reply.error(session, error.code(), error.sqlState(), error.getMessage());
  }

  private BinlogFormat.EventStream open() throws PacketChannel.Closed {
    Engine engine = session.services().engine();
    List<BinlogFile> files = files();
    String checksum =
        setting(session, "source_binlog_checksum", "master_binlog_checksum")
            .orElseThrow(() ->
                ReplicationError.SOURCE_FATAL_ERROR_READING_BINLOG.with(
                    "Replica can not handle replication events with the checksum that source is configured to log; set @source_binlog_checksum"));
    if (!engine.readOnly() && request.isAheadOf(files)) {
      session.binlog().position();
      files = files();
    }
    long limit =
        TimeUnit.SECONDS.toNanos(session.variable(ReplicationVariables.READ_CONSISTENCY_TIMEOUT));
    for (long start = System.nanoTime();
        engine.readOnly() && request.isAheadOf(files) && System.nanoTime() - start < limit;
        files = files()) {
      channel.pause(MAX_POLL_NANOS);
    }
    return session
        .services()
        .requireBinlogFormat()
        .dump(engine.binlog(), files, request, checksum.equalsIgnoreCase("CRC32"));
  }

  private List<BinlogFile> files() {
    List<BinlogFile> files = session.services().engine().binlog().files();
    if (files.isEmpty()) {
      throw ReplicationError.SOURCE_FATAL_ERROR_READING_BINLOG.with(
          "Binary log is not open; set binlog = on in polarj.conf");
    }
    return files;
  }

  private void send(BinlogFormat.EventStream stream, ServerInfo server, BooleanSupplier leaving)
      throws PacketChannel.Closed {
    long heartbeatNanos =
        setting(session, "source_heartbeat_period", "master_heartbeat_period")
            .map(period -> (long) Values.toDouble(period))
            .orElse(0L);
    long sentNanos = System.nanoTime();
    while (!leaving.getAsBoolean() && !session.statement().connectionKilled()) {
      byte[] event = stream.next();
      long idleNanos = System.nanoTime() - sentNanos;
      if (event == null && !endless) {
        reply.eof(session, 0);
        return;
      }
      if (event == null && heartbeatNanos > 0 && idleNanos >= heartbeatNanos) {
        event = stream.heartbeat();
      }
      if (event != null) {
        channel.writer().begin().writeByte(0).writeBytes(event).end();
        sentNanos += idleNanos;
      } else {
        channel.pause(Math.clamp(idleNanos / 4, MIN_POLL_NANOS, MAX_POLL_NANOS));
        server.requireCurrent();
      }
    }
  }
}
