package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.platform.shm.SharedMemory;

/**
 * The control protocol between client and daemon. The daemon handles one request at a time and
 * replies to each. A session starts with {@link Open} and ends when the socket closes, which the
 * kernel guarantees if a process dies.
 */
sealed interface ControlMessage {
  int VERSION = 4;

  /** The handshake: sent by the client and echoed by the daemon's loop. */
  record Hello() implements ControlMessage {}

  /**
   * Opens a volume.
   *
   * @param bell the doorbell of the client's loop and blocked threads
   * @param rings the number of rings the client already has, or 0 to let the daemon choose
   * @param owner the client's display name
   */
  record Open(
      int version,
      SharedMemory.Name bell,
      String volume,
      long volumeId,
      long epoch,
      int snapshot,
      long clientId,
      int rings,
      String owner)
      implements ControlMessage {}

  record Opened(SharedMemory.Name memory, SharedMemory.Name bell) implements ControlMessage {}

  record Raise(long epoch) implements ControlMessage {}

  /**
   * The reply to {@link Raise}.
   *
   * @param error empty on success, otherwise as in {@link Refused}
   */
  record Raised(long epoch, String error) implements ControlMessage {}

  /** Fetches the volume size from PolarCtrl. Shared memory is updated before the reply. */
  record Refresh() implements ControlMessage {}

  /**
   * The reply to {@link Refresh}.
   *
   * @param error as in {@link Raised}
   */
  record Refreshed(String error) implements ControlMessage {}

  /**
   * The volume could not be opened.
   *
   * @param error the errno name, a space and the reason
   */
  record Refused(String error) implements ControlMessage {}

  static void encode(ControlMessage message, MessageWriter out) {
    switch (message) {
      case Open m -> {
        out.putByte(1).putInt(m.version());
        put(out, m.bell());
        out.putString(m.volume()).putLong(m.volumeId()).putLong(m.epoch()).putInt(m.snapshot());
        out.putLong(m.clientId()).putInt(m.rings()).putString(m.owner());
      }
      case Opened m -> {
        out.putByte(2);
        put(out, m.memory());
        put(out, m.bell());
      }
      case Raise m -> out.putByte(3).putLong(m.epoch());
      case Raised m -> out.putByte(4).putLong(m.epoch()).putString(m.error());
      case Refresh m -> out.putByte(5);
      case Refreshed m -> out.putByte(6).putString(m.error());
      case Refused m -> out.putByte(7).putString(m.error());
      case Hello m -> out.putByte(8);
    }
  }

  static ControlMessage decode(MessageReader in) {
    int type = in.getByte();
    return switch (type) {
      case 1 -> {
        int version = in.getInt();
        if (version != VERSION) {
          throw new MalformedMessageException(
              "the peer uses protocol version "
                  + version
                  + ", but this process uses version "
                  + VERSION);
        }
        yield new Open(
            version,
            name(in),
            in.getString(),
            in.getLong(),
            in.getLong(),
            in.getInt(),
            in.getLong(),
            in.getInt(),
            in.getString());
      }
      case 2 -> new Opened(name(in), name(in));
      case 3 -> new Raise(in.getLong());
      case 4 -> new Raised(in.getLong(), in.getString());
      case 5 -> new Refresh();
      case 6 -> new Refreshed(in.getString());
      case 7 -> new Refused(in.getString());
      case 8 -> new Hello();
      default -> throw new MalformedMessageException("unknown control message type " + type);
    };
  }

  private static void put(MessageWriter out, SharedMemory.Name name) {
    out.putLong(name.pid()).putInt(name.fd()).putLong(name.bytes());
  }

  private static SharedMemory.Name name(MessageReader in) {
    return new SharedMemory.Name(in.getLong(), in.getInt(), in.getLong());
  }
}
