package io.polarj.sql.session;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.clock.Clock;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.GlobalVariables;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What all sessions of a node share. Immutable. */
public record SessionServices(
    Engine engine,
    GlobalVariables globals,
    SessionRegistry sessions,
    Clock clock,
    long startedMillis,
    Optional<BinlogFormat> binlogFormat) {
  private static final Set<String> VIRTUAL_SCHEMAS =
      Set.of("information_schema", "mysql", "performance_schema", "sys");

  /** Without the binlog module. Statements fail while the binary log is on. */
  public SessionServices(
      Engine engine,
      GlobalVariables globals,
      SessionRegistry sessions,
      Clock clock,
      long startedMillis) {
    this(engine, globals, sessions, clock, startedMillis, Optional.empty());
  }

  public BinlogFormat requireBinlogFormat() {
    return binlogFormat.orElseThrow(
        () -> SqlError.NOT_SUPPORTED_YET.with("this statement without the binlog module"));
  }

  public long uptimeSeconds() {
    return Math.max(0, (clock.wallMillis() - startedMillis) / 1000);
  }

  public boolean schemaExists(String schema) {
    return VIRTUAL_SCHEMAS.contains(schema.toLowerCase(Locale.ROOT))
        || readCatalog(catalog -> catalog.schemaExists(schema));
  }

  Collation collation(String schema) {
    return VIRTUAL_SCHEMAS.contains(schema.toLowerCase(Locale.ROOT))
        ? Collation.DEFAULT
        : readCatalog(catalog -> catalog.collation(schema));
  }

  /** The transactions of this node that have used a table, by their reported id. */
  public Map<Long, TransactionStatus> activeTransactions() {
    return sessions.activeTransactions(engine.lockMonitor());
  }

  /** The table, or null. */
  public TableDef table(String schema, String table) {
    return readCatalog(catalog -> catalog.table(schema, table));
  }

  /**
   * Converts engine errors to SQL errors, because logins also read the catalog outside any
   * statement.
   */
  private <T> T readCatalog(Function<Catalog, T> question) {
    try {
      return question.apply(engine.catalog());
    } catch (EngineException e) {
      throw EngineErrors.translated(e, "", "");
    }
  }
}
