package io.polarj.engine.instance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.EventReader;
import io.polarj.engine.api.RowEvents;
import io.polarj.engine.api.StoredEvent;
import io.polarj.engine.api.Transaction;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes rows of {@link Fixture}'s table with events that hold only their ids, and reads them back
 * from the binary log.
 */
final class LoggedRows {
  private static final BinlogEvent TABLE_MAP = new BinlogEvent(BinlogEvent.TABLE_MAP, new byte[30]);
  private static final BinlogEvent ROWS = new BinlogEvent(BinlogEvent.WRITE_ROWS, new byte[0]);

  private LoggedRows() {}

  /** {@code padding} makes the row's image larger. */
  static void insert(Engine engine, Transaction transaction, long id, int padding) {
    Fixture.insert(engine, transaction, id, id, null);
    log(transaction::logRow, id, padding);
  }

  static void log(RowEvents events, long id, int padding) {
    ByteBuffer image = ByteBuffer.allocate(12 + padding).order(ByteOrder.LITTLE_ENDIAN);
    events.logRow(TABLE_MAP, ROWS, image.putLong(0, id).putInt(8, padding));
  }

  static void commit(Engine engine, long id, int padding) {
    Fixture.run(engine, transaction -> insert(engine, transaction, id, padding));
  }

  /** Runs DDL whose event holds this text. */
  static void ddl(Engine engine, String text, Runnable change) {
    engine.binlog().logDdl(() -> new BinlogEvent(BinlogEvent.QUERY, text.getBytes(UTF_8)), change);
  }

  static BinlogFile end(Engine engine) {
    return engine.binlog().awaitPosition(null, Duration.ofMinutes(2), () -> {});
  }

  /** The durable events of all files. */
  static List<StoredEvent> events(Engine engine) {
    List<StoredEvent> events = new ArrayList<>();
    for (BinlogFile file : engine.binlog().files()) {
      EventReader reader = new EventReader(file, BinlogFile.FIRST_EVENT, engine.binlog()::read);
      for (StoredEvent event = reader.next(); event != null; event = reader.next()) {
        events.add(event);
      }
    }
    return events;
  }

  /** The durable bytes of all files, apart from their magic numbers. */
  static String bytes(Engine engine) {
    return events(engine).stream()
        .map(event -> new String(event.bytes(), ISO_8859_1))
        .collect(Collectors.joining());
  }

  /** The durable transactions: the list of each one's ids, the text of DDL, or "incident". */
  static List<Object> transactions(Engine engine) {
    List<Object> transactions = new ArrayList<>();
    List<Long> ids = new ArrayList<>();
    for (StoredEvent event : events(engine)) {
      ByteBuffer body = event.body();
      if (event.type() == BinlogEvent.WRITE_ROWS) {
        while (body.hasRemaining()) {
          ids.add(body.getLong());
          int padding = body.getInt();
          body.position(body.position() + padding);
        }
      } else if (event.type() == BinlogEvent.XID) {
        transactions.add(List.copyOf(ids));
        ids.clear();
      } else if (event.type() == BinlogEvent.QUERY && body.get(0) != 0) {
        transactions.add(UTF_8.decode(body).toString());
      } else if (event.type() == BinlogEvent.INCIDENT) {
        transactions.add("incident");
      }
    }
    return transactions;
  }

  /** The transactions once all commits are published. */
  static List<Object> published(Engine engine) {
    end(engine);
    return transactions(engine);
  }
}
