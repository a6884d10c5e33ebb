package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Checks the ENGINE option. Engines other than InnoDB and XENGINE are replaced by InnoDB. */
final class EngineOption {
  /**
   * Engines of MySQL and its forks. Their tables are accepted even under NO_ENGINE_SUBSTITUTION.
   */
  private static final Set<String> SUBSTITUTED =
      Set.of(
          "MYISAM",
          "MEMORY",
          "HEAP",
          "CSV",
          "ARCHIVE",
          "BLACKHOLE",
          "MERGE",
          "MRG_MYISAM",
          "FEDERATED",
          "NDB",
          "NDBCLUSTER",
          "ARIA",
          "ROCKSDB",
          "TOKUDB");

  private EngineOption() {}

  static void check(Statement.Ddl ddl, Session session) {
    if (ddl instanceof Statement.CreateTable create) {
      check(create.name(), create.options(), session);
    } else if (ddl instanceof Statement.AlterTable alter) {
      for (Statement.AlterAction action : alter.actions()) {
        if (action instanceof Statement.AlterAction.Options given) {
          check(alter.table(), given.options(), session);
        }
      }
    }
  }

  static void check(TableName table, Map<String, String> options, Session session) {
    String engine = options.getOrDefault("ENGINE", "InnoDB");
    if (IndexStructure.ofEngine(engine).engineName().equalsIgnoreCase(engine)) {
      return;
    }
    if (!SUBSTITUTED.contains(engine.toUpperCase(Locale.ROOT))) {
      if (session.sqlMode(SqlMode.NO_ENGINE_SUBSTITUTION)) {
        throw SqlError.UNKNOWN_STORAGE_ENGINE.with(engine);
      }
      session.warnings().warn(SqlError.UNKNOWN_STORAGE_ENGINE, engine);
    }
    session.warnings().warn(SqlError.USING_OTHER_ENGINE, table.name());
  }
}
