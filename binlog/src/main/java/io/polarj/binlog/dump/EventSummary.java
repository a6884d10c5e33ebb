package io.polarj.binlog.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.StoredEvent;
import io.polarj.sql.binlog.GtidSet;
import io.polarj.sql.session.BinlogFormat.Summary;
import java.nio.ByteBuffer;

/** The columns Event_type and Info of SHOW BINLOG EVENTS. */
public final class EventSummary {
  private static final int SUPPRESS_USE = 8;
  private static final long TABLE_ID_MASK = (1L << 48) - 1;

  private EventSummary() {}

  public static Summary of(BinlogFile file, StoredEvent event) {
    ByteBuffer body = event.body();
    return switch (event.type()) {
      case BinlogEvent.FORMAT_DESCRIPTION ->
          new Summary(
              "Format_desc",
              "Server ver: " + text(body, 2, 50).replace("\0", "") + ", Binlog ver: 4");
      case BinlogEvent.PREVIOUS_GTIDS ->
          new Summary("Previous_gtids", GtidSet.ofCounts(file.previous()).toString());
      case BinlogEvent.GTID ->
          new Summary(
              "Gtid",
              "SET @@SESSION.GTID_NEXT= '" + file.source() + ":" + event.transaction() + "'");
      case BinlogEvent.QUERY -> new Summary("Query", query(body, event.unpositioned().flags()));
      case BinlogEvent.TABLE_MAP -> new Summary("Table_map", tableMap(body));
      case BinlogEvent.WRITE_ROWS -> rows("Write_rows", body);
      case BinlogEvent.UPDATE_ROWS -> rows("Update_rows", body);
      case BinlogEvent.DELETE_ROWS -> rows("Delete_rows", body);
      case BinlogEvent.XID -> new Summary("Xid", "COMMIT /* xid=" + body.getLong() + " */");
      case BinlogEvent.ROTATE ->
          new Summary("Rotate", rest(body, Long.BYTES) + ";pos=" + body.getLong(0));
      case BinlogEvent.INCIDENT -> new Summary("Incident", "#1 (LOST_EVENTS): " + rest(body, 3));
      default -> new Summary("Unknown", "");
    };
  }

  private static String query(ByteBuffer body, int flags) {
    int schemaLength = Byte.toUnsignedInt(body.get(8));
    int schema = 13 + Short.toUnsignedInt(body.getShort(11));
    boolean uses = schemaLength > 0 && (flags & SUPPRESS_USE) == 0;
    return (uses ? "use `" + text(body, schema, schemaLength).replace("`", "``") + "`; " : "")
        + rest(body, schema + schemaLength + 1);
  }

  private static String tableMap(ByteBuffer body) {
    int schemaLength = Byte.toUnsignedInt(body.get(8));
    int table = 10 + schemaLength;
    return "%s (%s.%s)"
        .formatted(
            tableId(body),
            text(body, 9, schemaLength),
            text(body, table + 1, Byte.toUnsignedInt(body.get(table))));
  }

  private static Summary rows(String type, ByteBuffer body) {
    return new Summary(type, tableId(body) + " flags: STMT_END_F");
  }

  private static String tableId(ByteBuffer body) {
    return "table_id: " + (body.getLong(0) & TABLE_ID_MASK);
  }

  private static String rest(ByteBuffer body, int from) {
    return text(body, from, body.limit() - from);
  }

  private static String text(ByteBuffer body, int from, int length) {
    return UTF_8.decode(body.slice(from, length)).toString();
  }
}
