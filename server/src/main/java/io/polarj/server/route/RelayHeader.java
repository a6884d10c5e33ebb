package io.polarj.server.route;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * The first bytes of a connection to a {@link RelayListener}, inside mutual TLS: a version, the
 * endpoint, the length of the client's address, and that address padded to 16 bytes. The node
 * answers with its MySQL greeting, or declines by closing the connection.
 */
public record RelayHeader(Endpoint endpoint, InetAddress client) {
  static final int BYTES = 19;
  private static final int VERSION = 1;

  public ByteBuf encode() {
    byte[] address = client.getAddress();
    ByteBuf out = Unpooled.buffer(BYTES).writeByte(VERSION).writeByte(endpoint.ordinal());
    return out.writeByte(address.length).writeBytes(address).writeZero(BYTES - out.writerIndex());
  }

  static RelayHeader decode(ByteBuf in) throws UnknownHostException {
    int version = in.readUnsignedByte();
    int endpoint = in.readUnsignedByte();
    int length = in.readUnsignedByte();
    if (version != VERSION || endpoint >= Endpoint.values().length || length > in.readableBytes()) {
      throw new IllegalArgumentException("invalid relay header of version " + version);
    }
    byte[] address = new byte[length];
    in.readBytes(address);
    return new RelayHeader(Endpoint.values()[endpoint], InetAddress.getByAddress(address));
  }
}
