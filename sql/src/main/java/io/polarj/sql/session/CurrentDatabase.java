package io.polarj.sql.session;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.variable.CharsetVariables;
import java.util.Objects;

/**
 * A session's current database, and the variable collation_database that follows it. Only {@link
 * #name} is thread-safe.
 */
final class CurrentDatabase {
  private final SessionServices services;
  private final SessionVariables variables;
  private volatile String name;

  CurrentDatabase(SessionServices services, SessionVariables variables) {
    this.services = services;
    this.variables = variables;
  }

  /** The database's name, or null if none is selected. */
  String name() {
    return name;
  }

  void use(String schema) {
    if (!services.schemaExists(schema)) {
      throw SqlError.BAD_DB.with(schema);
    }
    name = schema;
    refreshCollation();
  }

  /** Sets the name from transferred session state, which carries the collation separately. */
  void restore(String schema) {
    name = schema;
  }

  void clear() {
    name = null;
    refreshCollation();
  }

  void refreshCollation() {
    variables.set(
        CharsetVariables.COLLATION_DATABASE,
        name == null ? variables.get(CharsetVariables.COLLATION_SERVER) : services.collation(name));
  }

  /** Runs {@code work} with another current database. */
  void runIn(String schema, Runnable work) {
    String own = name;
    if (Objects.equals(own, schema)) {
      work.run();
      return;
    }
    enter(schema);
    try {
      work.run();
    } finally {
      enter(own);
    }
  }

  /** Selects the database, or none if it has since been dropped. */
  private void enter(String schema) {
    name = schema != null && services.schemaExists(schema) ? schema : null;
  }
}
