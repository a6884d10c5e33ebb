package io.polarj.sql.protocol.reply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.session.SessionTracker.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Encodes the session state of an OK packet: length-encoded strings nested three levels deep. */
final class SessionStateInfo {
  private static final int SYSTEM_VARIABLE = 0;
  private static final int SCHEMA = 1;
  private static final int STATE_CHANGE = 2;
  private static final int GTIDS = 3;
  private static final int TRANSACTION_CHARACTERISTICS = 4;
  private static final int TRANSACTION_STATE = 5;

  /** The number of the only encoding of GTIDs, which is their text. */
  private static final byte GTIDS_AS_TEXT = 0;

  /** The bytes of {@code prefix} precede the fields, without a length of their own. */
  private record Entry(int type, byte[] prefix, List<byte[]> fields) {
    static Entry of(int type, String... fields) {
      return new Entry(
          type, new byte[0], Stream.of(fields).map(text -> text.getBytes(UTF_8)).toList());
    }

    int length() {
      int length = prefix.length;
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
      out.writeByte(entry.type).writeLengthEncoded(entry.length()).writeBytes(entry.prefix);
      entry.fields.forEach(out::writeLengthEncoded);
    }
  }

  private static Entry entry(Change change) {
    return switch (change) {
      case Change.Variable(String name, String value) -> Entry.of(SYSTEM_VARIABLE, name, value);
      case Change.Schema(String name) -> Entry.of(SCHEMA, name);
      case Change.State() -> new Entry(STATE_CHANGE, new byte[] {'1'}, List.of());
      case Change.Gtids(String set) ->
          new Entry(GTIDS, new byte[] {GTIDS_AS_TEXT}, List.of(set.getBytes(UTF_8)));
      case Change.Characteristics(String sql) -> Entry.of(TRANSACTION_CHARACTERISTICS, sql);
      case Change.TransactionState(String flags) -> Entry.of(TRANSACTION_STATE, flags);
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
