package io.polarj.sql.protocol.reply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.session.SessionTracker.Change;
import java.util.ArrayList;
import java.util.List;

/** Encodes the session state of an OK packet: length-encoded strings nested three levels deep. */
final class SessionStateInfo {
  private static final int SYSTEM_VARIABLE = 0;
  private static final int SCHEMA = 1;

  private record Entry(int type, List<byte[]> fields) {
    int length() {
      int length = 0;
      for (byte[] field : fields) {
        length += withPrefix(field.length);
      }
      return length;
    }
  }

  private SessionStateInfo() {}

  static void write(PacketWriter out, List<Change> changes) {
    List<Entry> entries = new ArrayList<>(changes.size());
    int total = 0;
    for (Change change : changes) {
      entries.add(entry(change));
      total += 1 + withPrefix(entries.getLast().length());
    }
    out.writeLengthEncoded(total);
    for (Entry entry : entries) {
      out.writeByte(entry.type).writeLengthEncoded(entry.length());
      entry.fields.forEach(out::writeLengthEncoded);
    }
  }

  private static Entry entry(Change change) {
    return switch (change) {
      case Change.Variable(String name, String value) ->
          new Entry(SYSTEM_VARIABLE, List.of(name.getBytes(UTF_8), value.getBytes(UTF_8)));
      case Change.Schema(String name) -> new Entry(SCHEMA, List.of(name.getBytes(UTF_8)));
    };
  }

  /** The size of a length-encoded string with this many bytes of content. */
  private static int withPrefix(int length) {
    if (length < 251) {
      return length + 1;
    }
    if (length < 1 << 16) {
      return length + 3;
    }
    return length + (length < 1 << 24 ? 4 : 9);
  }
}
