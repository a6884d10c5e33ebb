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
  void writeTo(MessageWriter out) {
    out.putLong(id).putString(zone).putString(address.host()).putInt(address.port());
  }

  static Member readFrom(MessageReader in) {
    return new Member(in.getLong(), in.getString(), new Address(in.getString(), in.getInt()));
  }
}
