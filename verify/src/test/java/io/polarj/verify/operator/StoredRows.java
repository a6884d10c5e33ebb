package io.polarj.verify.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.pfs.file.FileSystem;
import io.polarj.replication.standby.StandbyRoles;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Reads a database from its files and the cold store, past the caches of any node. */
@NullMarked
final class StoredRows {
  private StoredRows() {}

  /** Recovers the database, which changes the files, and reads every index of every table. */
  static Map<String, List<Long>> read(FileSystem files, Path data) throws IOException {
    StandbyRoles.detachClone(files);
    PrimaryEngine engine = StoredDatabase.open(files, Settings.read(data).primaryEngine(data));
    try {
      Map<String, List<Long>> tables = new TreeMap<>();
      Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, true);
      for (TableDef definition : engine.catalog().tables(Rows.SCHEMA)) {
        Table table = engine.openTable(transaction, Rows.SCHEMA, definition.name());
        for (IndexDef index : definition.indexes()) {
          List<Long> ids = new ArrayList<>();
          try (RowCursor cursor =
              table.scan(transaction, index, KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
            for (Row row; (row = cursor.next()) != null; ) {
              ids.add(row.getLong(1));
            }
          }
          assertThat(ids)
              .as("index %s", index.name())
              .isEqualTo(tables.computeIfAbsent(definition.name(), _ -> ids));
        }
      }
      return tables;
    } finally {
      engine.abandon();
    }
  }
}
