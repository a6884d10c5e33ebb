package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.polarj.sql.protocol.packet.Capabilities;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** A client that decodes the session state of OK packets. All lengths must be below 251. */
@NullMarked
public final class TrackingClient implements AutoCloseable {
  private static final int MORE_RESULTS = 8;
  private static final int STATE_CHANGED = 1 << 14;
  private static final String ARROW = " =>";

  private final RawClient client;

  public TrackingClient(int port, String schema) throws IOException {
    client =
        RawClient.connect(
            port,
            "root",
            schema,
            Capabilities.SESSION_TRACK | Capabilities.DEPRECATE_EOF | Capabilities.MULTI_RESULTS);
  }

  /** Runs session-tracking.txt, whose lines have a statement and what MySQL reports for it. */
  public void replayScript() throws IOException {
    List<String> expected;
    try (InputStream in = TrackingClient.class.getResourceAsStream("/session-tracking.txt")) {
      expected =
          new String(Objects.requireNonNull(in).readAllBytes(), UTF_8)
              .lines()
              .filter(line -> line.contains(ARROW))
              .toList();
    }
    List<String> different = new ArrayList<>();
    for (String line : expected) {
      String sql = line.substring(0, line.indexOf(ARROW));
      String actual = (sql + ARROW + " " + String.join(" | ", changes(sql))).strip();
      if (!actual.equals(line)) {
        different.add(actual + " instead of " + line);
      }
    }
    assertThat(different).isEmpty();
  }

  /** The changes in all results of a statement. */
  public List<String> changes(String sql) throws IOException {
    client.send(0, RawClient.command(RawClient.QUERY).writeBytes(sql.getBytes(UTF_8)));
    List<String> changes = new ArrayList<>();
    int status;
    do {
      ByteBuf packet = client.read();
      if (packet.getByte(0) != 0) {
        while (packet.getUnsignedByte(0) < 0xfe) {
          packet = client.read();
        }
      }
      if (packet.readUnsignedByte() == 0xff) {
        return List.of("error " + packet.readUnsignedShortLE());
      }
      status = packet.skipBytes(2).readUnsignedShortLE();
      if ((status & STATE_CHANGED) != 0) {
        field(packet.skipBytes(2)); // the message
        for (ByteBuf state = field(packet); state.isReadable(); ) {
          changes.add(change(state.readUnsignedByte(), field(state)));
        }
      }
    } while ((status & MORE_RESULTS) != 0);
    return changes;
  }

  private static String change(int type, ByteBuf data) {
    return switch (type) {
      case 0 -> text(data) + "=" + text(data);
      case 1 -> "schema " + text(data);
      case 2 -> "state " + data.toString(UTF_8);
      case 3 -> "gtids " + data.readByte() + " " + text(data);
      case 4 -> "[" + text(data) + "]";
      case 5 -> text(data);
      default -> throw new AssertionError("unknown type " + type);
    };
  }

  private static ByteBuf field(ByteBuf data) {
    return data.readSlice(data.readUnsignedByte());
  }

  private static String text(ByteBuf data) {
    return field(data).toString(UTF_8);
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
