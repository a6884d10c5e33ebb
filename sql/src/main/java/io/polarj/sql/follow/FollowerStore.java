package io.polarj.sql.follow;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.binlog.GtidSet;
import io.polarj.sql.follow.event.Event;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The durable state of replication: a table in the internal schema, so that the position commits
 * with the rows, and replicas, standbys and backups carry it. Its key is a name and a number.
 *
 * <pre>
 * "channel"  0    the {@link Channel}, as JSON
 * "position" 0    the {@link SourcePosition}, as JSON
 * "xa " xid  1..  the events of an XA transaction that the source has prepared
 * </pre>
 *
 * <p>Thread-safe.
 */
final class FollowerStore {
  private record StoredPosition(
      String file, long offset, String gtids, String server, String ddl) {}

  private static final String TABLE = "replication_1";
  private static final String CHANNEL = "channel";
  private static final String POSITION = "position";
  private static final int VALUE = 2;
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final Engine engine;

  FollowerStore(Engine engine) {
    this.engine = engine;
  }

  private boolean exists() {
    return engine.catalog().table(Catalog.INTERNAL_SCHEMA, TABLE) != null;
  }

  private synchronized void create() {
    if (exists()) {
      return;
    }
    engine.requireFormat(FormatLevel.V0_3, "replication from MySQL");
    if (!engine.catalog().schemaExists(Catalog.INTERNAL_SCHEMA)) {
      engine.createSchema(Catalog.INTERNAL_SCHEMA);
    }
    ColumnType name =
        new ColumnType(TypeKind.VARBINARY, false, 512, 0, Collation.BINARY, List.of());
    engine.createTable(
        new TableDef(
            0,
            0,
            Catalog.INTERNAL_SCHEMA,
            TABLE,
            List.of(
                ColumnDef.of("name", name, false),
                ColumnDef.of("number", ColumnType.of(TypeKind.BIGINT), false),
                ColumnDef.of("value", ColumnType.of(TypeKind.LONGBLOB), false)),
            List.of(
                new IndexDef(
                    0,
                    "PRIMARY",
                    true,
                    true,
                    List.of(new IndexColumn(0, 0), new IndexColumn(1, 0)))),
            Map.of()));
  }

  Channel channel() {
    return read(CHANNEL, Channel.class).orElse(Channel.NONE);
  }

  SourcePosition position() {
    return read(POSITION, StoredPosition.class)
        .map(at ->
            new SourcePosition(
                at.file(), at.offset(), GtidSet.parse(at.gtids()), at.server(), at.ddl()))
        .orElse(SourcePosition.START);
  }

  private <T> Optional<T> read(String name, Class<T> type) {
    if (!exists()) {
      return Optional.empty();
    }
    Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, true);
    try {
      Table table = engine.openTable(transaction, Catalog.INTERNAL_SCHEMA, TABLE);
      Row row = table.get(transaction, table.def().primary(), key(name, 0), ReadMode.SNAPSHOT);
      return row == null
          ? Optional.empty()
          : Optional.of(JSON.readValue(row.getBytes(VALUE), type));
    } catch (IOException e) {
      throw new EngineException.Corruption("the stored " + name + " of replication is unreadable");
    } finally {
      transaction.rollback();
    }
  }

  /** Commits both. The position must be null, which keeps it, while an applier runs. */
  void save(Channel channel, SourcePosition position) {
    create();
    Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, false);
    try {
      put(transaction, CHANNEL, channel);
      if (position != null) {
        write(transaction, position);
      }
      transaction.commit();
    } finally {
      if (transaction.active()) {
        transaction.rollback();
      }
    }
  }

  void write(Transaction transaction, SourcePosition at) {
    put(
        transaction,
        POSITION,
        new StoredPosition(at.file(), at.offset(), at.gtids().toString(), at.server(), at.ddl()));
  }

  private void put(Transaction transaction, String name, Record value) {
    Table table = open(transaction);
    Object[] key = key(name, 0);
    Object[] row = {key[0], key[1], encode(value)};
    Row current = table.get(transaction, table.def().primary(), key, ReadMode.FOR_UPDATE);
    if (current == null) {
      table.insert(transaction, row);
    } else {
      table.update(transaction, current, row);
    }
  }

  private static byte[] encode(Record value) {
    try {
      return JSON.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot encode " + value, e);
    }
  }

  /** Adds an event to a prepared XA transaction. Numbers begin with 1. */
  void addPrepared(Transaction transaction, String xid, long number, Event event) {
    open(transaction)
        .insert(transaction, new Object[] {bytes("xa " + xid), number, event.toBytes()});
  }

  /** Removes the events of a prepared XA transaction in order. Returns whether there were any. */
  boolean takePrepared(Transaction transaction, String xid, Consumer<Event> action) {
    Table table = open(transaction);
    for (long number = 1; ; number++) {
      Row row =
          table.get(
              transaction, table.def().primary(), key("xa " + xid, number), ReadMode.FOR_UPDATE);
      if (row == null) {
        return number > 1;
      }
      action.accept(Event.of(row.getBytes(VALUE)));
      table.delete(transaction, row);
    }
  }

  private Table open(Transaction transaction) {
    return engine.openTableToWrite(transaction, Catalog.INTERNAL_SCHEMA, TABLE);
  }

  private static Object[] key(String name, long number) {
    return new Object[] {bytes(name), number};
  }

  private static byte[] bytes(String name) {
    return name.getBytes(StandardCharsets.UTF_8);
  }
}
