package io.polarj.logstore.protocol;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;

/**
 * A log node or a page server.
 *
 * @param id identifies its stored data and is never reused. A process that has lost its data is a
 *     new member, even at the same address, because it has forgotten what it acknowledged.
 */
public record Member(long id, String zone, Address address) {
  /** Far from the ID of any other member, even if IDs are consecutive. */
  private static final long SUCCESSOR_DISTANCE = 1L << 32;

  /**
   * The ID of the empty member that takes this one's place when the log is {@link Grant#startOver
   * discarded}. The process erases its data before it takes that ID.
   */
  public static long successorId(long id) {
    return id + SUCCESSOR_DISTANCE;
  }

  Member successor() {
    return new Member(successorId(id), zone, address);
  }

  void writeTo(MessageWriter out) {
    out.putLong(id).putString(zone).putString(address.host()).putInt(address.port());
  }

  static Member readFrom(MessageReader in) {
    return new Member(in.getLong(), in.getString(), new Address(in.getString(), in.getInt()));
  }
}
