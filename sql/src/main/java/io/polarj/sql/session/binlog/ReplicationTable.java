package io.polarj.sql.session.binlog;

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
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The internal table with the state of replication from a source. Its key is a name and a number.
 * The primary writes it, and every node can read it. Thread-safe.
 */
public final class ReplicationTable {
  /** The row {@link #POSITION}. The names of the components are on-disk format. */
  public record Position(String file, long offset, String gtids, String server, String ddl) {}

  public static final String POSITION = "position";

  /** The ordinal of the column that follows the key. */
  public static final int VALUE = 2;

  private static final String TABLE = "replication_1";
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final Engine engine;

  public ReplicationTable(Engine engine) {
    this.engine = engine;
  }

  public Optional<Position> position() {
    return read(POSITION, Position.class);
  }

  public boolean exists() {
    return engine.catalog().table(Catalog.INTERNAL_SCHEMA, TABLE) != null;
  }

  public synchronized void create() {
    if (exists()) {
      return;
    }
    engine.requireFormat(FormatLevel.V0_3, "replication from MySQL");
    if (!engine.catalog().schemaExists(Catalog.INTERNAL_SCHEMA)) {
      engine.ddl().createSchema(Catalog.INTERNAL_SCHEMA);
    }
    ColumnType name =
        new ColumnType(TypeKind.VARBINARY, false, 512, 0, Collation.BINARY, List.of());
    engine
        .ddl()
        .createTable(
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

  public <T> Optional<T> read(String name, Class<T> type) {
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

  public void put(Transaction transaction, String name, Record value) {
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

  public Table open(Transaction transaction) {
    return engine.openTableToWrite(transaction, Catalog.INTERNAL_SCHEMA, TABLE);
  }

  public static Object[] key(String name, long number) {
    return new Object[] {name.getBytes(StandardCharsets.UTF_8), number};
  }
}
