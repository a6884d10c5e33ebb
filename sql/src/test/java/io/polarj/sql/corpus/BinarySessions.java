package io.polarj.sql.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.polarj.sql.protocol.RawClient;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.protocol.packet.PacketReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the examples of one corpus file with COM_STMT_PREPARE and COM_STMT_EXECUTE, and reports the
 * metadata that drivers hide. Each named session has one connection, and all use a new database.
 */
@NullMarked
final class BinarySessions implements AutoCloseable {
  private static final int QUERY = 0x03;
  private static final int PREPARE = 0x16;
  private static final int EXECUTE = 0x17;
  private static final int CLOSE = 0x19;
  private static final int MORE_RESULTS = 8;
  private static final int NOT_NULL = 1;

  /**
   * What a server did with a statement.
   *
   * @param announced the columns in the reply to COM_STMT_PREPARE. Null if the server refused to
   *     prepare the statement, which then ran as text.
   * @param results the columns of each result set. Null if the statement failed.
   * @param nullDespiteFlag the NOT NULL columns that had a NULL
   */
  record Outcome(
      @Nullable List<Column> announced,
      @Nullable List<List<Column>> results,
      List<Column> nullDespiteFlag) {}

  private final int port;
  private final String database;
  private final Map<String, RawClient> sessions = new HashMap<>();

  BinarySessions(int port, String database) throws IOException {
    this.port = port;
    this.database = database;
    try (RawClient client = RawClient.connect(port, "root", "mysql")) {
      client.run("DROP DATABASE IF EXISTS " + database);
      client.run("CREATE DATABASE " + database + " CHARACTER SET utf8mb4");
    }
  }

  Outcome run(Example example) throws IOException {
    RawClient client = sessions.get(example.session());
    if (client == null) {
      client = RawClient.connect(port, "root", database, Capabilities.MULTI_RESULTS);
      sessions.put(example.session(), client);
    }
    byte[] sql = example.sql().getBytes(UTF_8);
    client.send(0, RawClient.command(PREPARE).writeBytes(sql));
    ByteBuf prepared = client.read();
    if (isError(prepared)) {
      client.send(0, RawClient.command(QUERY).writeBytes(sql));
      return results(client, null);
    }
    int id = prepared.getIntLE(1);
    columns(client, prepared.getUnsignedShortLE(7));
    List<Column> announced = columns(client, prepared.getUnsignedShortLE(5));
    client.send(0, RawClient.command(EXECUTE).writeIntLE(id).writeByte(0).writeIntLE(1));
    Outcome outcome = results(client, announced);
    client.send(0, RawClient.command(CLOSE).writeIntLE(id));
    return outcome;
  }

  private static Outcome results(RawClient client, @Nullable List<Column> announced)
      throws IOException {
    List<List<Column>> results = new ArrayList<>();
    List<Column> nulls = new ArrayList<>();
    for (int status = MORE_RESULTS; (status & MORE_RESULTS) != 0; ) {
      ByteBuf packet = client.read();
      if (packet.getByte(0) != 0 && !isError(packet)) {
        List<Column> columns = columns(client, new PacketReader(packet).readLengthEncoded());
        results.add(columns);
        for (packet = client.read(); !endsRows(packet); packet = client.read()) {
          for (int i = 0; announced != null && i < columns.size(); i++) {
            if (isNull(packet, i) && (columns.get(i).flags() & NOT_NULL) != 0) {
              nulls.add(columns.get(i));
            }
          }
        }
      }
      if (isError(packet)) {
        return new Outcome(announced, null, nulls);
      }
      status = status(packet);
    }
    return new Outcome(announced, results, nulls);
  }

  private static List<Column> columns(RawClient client, long count) throws IOException {
    List<Column> columns = new ArrayList<>();
    while (columns.size() < count) {
      columns.add(Column.read(client.read()));
    }
    if (count > 0) {
      client.read(); // EOF
    }
    return columns;
  }

  /** The bitmap of a binary row follows its header byte, and begins with two unused bits. */
  private static boolean isNull(ByteBuf row, int column) {
    return (row.getByte(1 + (column + 2) / 8) >> ((column + 2) % 8) & 1) != 0;
  }

  private static int status(ByteBuf okOrEof) {
    if (okOrEof.getByte(0) != 0) {
      return okOrEof.getUnsignedShortLE(3);
    }
    PacketReader ok = new PacketReader(okOrEof.skipBytes(1));
    ok.readLengthEncoded();
    ok.readLengthEncoded();
    return ok.readShort();
  }

  private static boolean isError(ByteBuf packet) {
    return packet.getUnsignedByte(0) == 0xff;
  }

  private static boolean endsRows(ByteBuf packet) {
    return isError(packet) || (packet.getUnsignedByte(0) == 0xfe && packet.readableBytes() < 9);
  }

  @Override
  public void close() throws IOException {
    for (RawClient client : sessions.values()) {
      client.close();
    }
  }
}
