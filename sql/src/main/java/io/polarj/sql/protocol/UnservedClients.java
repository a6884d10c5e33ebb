package io.polarj.sql.protocol;

import io.netty.channel.Channel;
import io.netty.channel.unix.UnixChannel;
import io.polarj.platform.net.ConnectionFailures;
import io.polarj.sql.error.SqlError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Disconnects the clients whose event loop cannot be created, as without free descriptors. */
@NullMarked
public final class UnservedClients {
  private static final Logger LOG = LoggerFactory.getLogger(UnservedClients.class);
  private static final ConnectionFailures FAILURES = new ConnectionFailures("serve a client");
  private static final byte[] TEXT =
      "Too many connections: the server has reached its limit on open files"
          .getBytes(StandardCharsets.US_ASCII);

  private UnservedClients() {}

  /** Sends MySQL error 1040 in place of the greeting, unless that would need a loop. */
  public static void refuse(Channel client, Throwable cause) {
    FAILURES.report(cause);
    if (client instanceof UnixChannel socket && !client.hasAttr(MySqlServer.RELAYED_CLIENT)) {
      ByteBuffer packet = ByteBuffer.allocateDirect(7 + TEXT.length).order(ByteOrder.LITTLE_ENDIAN);
      packet.putInt(3 + TEXT.length).put((byte) 0xff).putShort((short) SqlError.CON_COUNT.code());
      try {
        socket.fd().write(packet.put(TEXT), 0, packet.capacity());
      } catch (IOException e) {
        LOG.debug("the client had already disconnected", e);
      }
    }
    client.unsafe().closeForcibly();
  }
}
