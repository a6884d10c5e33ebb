package io.polarj.sql.protocol.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.polarj.sql.protocol.auth.Accounts;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.protocol.packet.PacketReader;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.transfer.StateChange;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The first packet that a client receives. A proxy may send one on the primary's behalf, and then
 * passes it to that node in {@link LinkFrame.Open}.
 */
@NullMarked
public record Greeting(
    String version, long connectionId, byte[] nonce, int capabilities, int status, String plugin) {
  private static final StateKey KEY = StateKey.Kind.PROTOCOL.key("greeting");
  private static final int PROTOCOL = 10;
  private static final int UTF8MB4 = 255;
  private static final int NONCE_HEAD_BYTES = 8;
  private static final int RESERVED_BYTES = 10;

  public byte[] payload() {
    ByteBuf out = Unpooled.buffer().writeByte(PROTOCOL);
    out.writeBytes(version.getBytes(UTF_8)).writeByte(0).writeIntLE((int) connectionId);
    out.writeBytes(nonce, 0, NONCE_HEAD_BYTES).writeByte(0);
    out.writeShortLE(capabilities).writeByte(UTF8MB4).writeShortLE(status);
    out.writeShortLE(capabilities >>> 16).writeByte(nonce.length + 1).writeZero(RESERVED_BYTES);
    out.writeBytes(nonce, NONCE_HEAD_BYTES, nonce.length - NONCE_HEAD_BYTES).writeByte(0);
    return ByteBufUtil.getBytes(out.writeBytes(plugin.getBytes(UTF_8)).writeByte(0));
  }

  /** Empty for the error with which a node refuses a connection. */
  public static Optional<Greeting> parse(ByteBuf payload) {
    PacketReader in = new PacketReader(payload);
    if (in.readByte() != PROTOCOL) {
      return Optional.empty();
    }
    String version = in.readNulTerminated();
    long connectionId = Integer.toUnsignedLong(in.readInt());
    byte[] head = in.readBytes(NONCE_HEAD_BYTES);
    in.skip(1); // filler
    int capabilities = in.readShort();
    in.skip(1); // collation
    int status = in.readShort();
    capabilities |= in.readShort() << 16;
    int tailBytes = in.readByte() - 1 - NONCE_HEAD_BYTES;
    in.skip(RESERVED_BYTES);
    byte[] nonce = Unpooled.copiedBuffer(head, in.readBytes(tailBytes)).array();
    in.skip(1); // terminator
    return Optional.of(
        new Greeting(version, connectionId, nonce, capabilities, status, in.readNulTerminated()));
  }

  /**
   * Whether all nodes of the sender's cluster accept a proxy's greeting. They do from format level
   * 0.6, which is also the first to offer query attributes.
   */
  public boolean proxyMayRepeat() {
    return (capabilities & Capabilities.QUERY_ATTRIBUTES) != 0;
  }

  /** The same offer with a new nonce. */
  public Greeting forConnection(long id) {
    return new Greeting(version, id, Accounts.newNonce(), capabilities, status, plugin);
  }

  public List<StateChange> asState() {
    return List.of(new StateChange(KEY, payload()));
  }

  /** The greeting that the proxy has sent to the client of this link, if any. */
  public static Optional<Greeting> sentBefore(LinkFrame.Open open) {
    return open.state().stream()
        .filter(change -> change.key().equals(KEY))
        .findAny()
        .flatMap(change -> parse(Unpooled.wrappedBuffer(change.value())));
  }
}
