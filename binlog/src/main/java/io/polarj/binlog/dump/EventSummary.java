package io.polarj.binlog.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.binlog.codec.LogEvent;
import io.polarj.binlog.codec.QueryEvent;
import io.polarj.binlog.codec.RowsEvent;
import io.polarj.binlog.codec.TableMap;
import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.StoredEvent;
import io.polarj.sql.session.BinlogFormat.Summary;
import io.polarj.sql.value.gtid.GtidSet;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** The columns Event_type and Info of SHOW BINLOG EVENTS. */
@NullMarked
public final class EventSummary {
  private EventSummary() {}

  public static Summary of(BinlogFile file, StoredEvent event) {
    ByteBuffer body = event.body();
    LogEvent parsed = LogEvent.of(event);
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
      case BinlogEvent.QUERY -> new Summary("Query", new QueryEvent(parsed).summary());
      case BinlogEvent.TABLE_MAP -> new Summary("Table_map", tableMap(new TableMap(parsed)));
      case BinlogEvent.WRITE_ROWS -> rows("Write_rows", parsed);
      case BinlogEvent.UPDATE_ROWS -> rows("Update_rows", parsed);
      case BinlogEvent.DELETE_ROWS -> rows("Delete_rows", parsed);
      case BinlogEvent.XID -> new Summary("Xid", "COMMIT /* xid=" + body.getLong() + " */");
      case BinlogEvent.ROTATE ->
          new Summary("Rotate", parsed.nextFile() + ";pos=" + parsed.nextOffset());
      case BinlogEvent.INCIDENT ->
          new Summary("Incident", "#1 (LOST_EVENTS): " + text(body, 3, body.limit() - 3));
      default -> new Summary("Unknown", "");
    };
  }

  private static String tableMap(TableMap map) {
    return "table_id: %s (%s.%s)".formatted(map.id(), map.name().schema(), map.name().table());
  }

  private static Summary rows(String type, LogEvent event) {
    return new Summary(type, "table_id: " + new RowsEvent(event).tableId() + " flags: STMT_END_F");
  }

  private static String text(ByteBuffer body, int from, int length) {
    return UTF_8.decode(body.slice(from, length)).toString();
  }
}
