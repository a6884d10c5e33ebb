package io.polarj.sql.catalog.system;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Hides the rows of information_schema that describe objects on which an account has no privilege.
 * It finds each row's object by the standard column names, so it also covers tables added later.
 */
final class RowVisibility {
  private final TableDef table;
  private final Privileges privileges;

  private RowVisibility(TableDef table, Privileges privileges) {
    this.table = table;
    this.privileges = privileges;
  }

  static Stream<Object[]> filter(TableDef table, Stream<Object[]> rows, Privileges privileges) {
    if (privileges.unrestricted() || !table.schema().equals(SystemSchemas.INFORMATION_SCHEMA)) {
      return rows;
    }
    if (table.name().startsWith("INNODB_")) {
      privileges.requireGlobal(Privilege.PROCESS);
    }
    RowVisibility visibility = new RowVisibility(table, privileges);
    return rows.filter(visibility::visible).map(visibility::withoutHiddenSource);
  }

  /** The value of the first of these columns that the table has, or null. */
  private String text(Object[] row, String... columns) {
    return Stream.of(columns)
        .map(table::column)
        .filter(i -> i >= 0)
        .findFirst()
        .map(i -> (String) row[i])
        .orElse(null);
  }

  private boolean visible(Object[] row) {
    if (table.column("GRANTEE") >= 0) {
      return true; // the producers of these tables filter by account
    }
    return switch (table.name()) {
      case "PROCESSLIST" -> privileges.seesSessionsOf(text(row, "USER"));
      case "CHECK_CONSTRAINTS" -> true; // has no table name, so its producer filters
      case "SCHEMATA", "SCHEMATA_EXTENSIONS" ->
          privileges.seesDatabaseName(text(row, "SCHEMA_NAME"));
      case "COLUMN_STATISTICS" -> // has values of the column
          privileges.allows(
              Privilege.SELECT,
              Resource.table(text(row, "SCHEMA_NAME"), text(row, "TABLE_NAME"))
                  .withColumn(text(row, "COLUMN_NAME")));
      case "TRIGGERS" ->
          privileges.allows(
              Privilege.TRIGGER,
              Resource.table(
                  text(row, "EVENT_OBJECT_SCHEMA", "TRIGGER_SCHEMA"),
                  text(row, "EVENT_OBJECT_TABLE")));
      case "ROUTINES", "PARAMETERS" ->
          seesRoutineSource(row)
              || privileges.sees(
                  Resource.routine(
                      "FUNCTION".equals(text(row, "ROUTINE_TYPE")),
                      text(row, "ROUTINE_SCHEMA", "SPECIFIC_SCHEMA"),
                      text(row, "ROUTINE_NAME", "SPECIFIC_NAME")));
      default -> seesTableObject(row);
    };
  }

  private boolean seesTableObject(Object[] row) {
    String schema = text(row, "VIEW_SCHEMA", "TABLE_SCHEMA", "CONSTRAINT_SCHEMA", "SCHEMA_NAME");
    if (schema == null) {
      return true;
    }
    // Without a table name, only a privilege on the whole database matches.
    Resource object =
        Resource.table(schema, Objects.toString(text(row, "VIEW_NAME", "TABLE_NAME"), ""));
    return privileges.sees(
        Set.of("COLUMNS", "COLUMNS_EXTENSIONS", "KEY_COLUMN_USAGE", "ST_GEOMETRY_COLUMNS")
                .contains(table.name())
            ? object.withColumn(text(row, "COLUMN_NAME"))
            : object);
  }

  private boolean isDefiner(Object[] row) {
    return privileges.account().toString().equals(text(row, "DEFINER"));
  }

  private boolean seesRoutineSource(Object[] row) {
    return isDefiner(row) || privileges.allowsGlobal(Privilege.SHOW_ROUTINE, Privilege.SELECT);
  }

  private boolean seesViewSource(Object[] row) {
    Resource view = Resource.table(text(row, "TABLE_SCHEMA"), text(row, "TABLE_NAME"));
    return isDefiner(row)
        || (privileges.allows(Privilege.SHOW_VIEW, view)
            && privileges.allows(Privilege.SELECT, view));
  }

  private Object[] withoutHiddenSource(Object[] row) {
    Object[] shown = row.clone();
    if (table.name().equals("ROUTINES") && !seesRoutineSource(row)) {
      shown[table.column("ROUTINE_DEFINITION")] = null;
    }
    if (table.name().equals("VIEWS") && !seesViewSource(row)) {
      shown[table.column("VIEW_DEFINITION")] = "";
    }
    return shown;
  }
}
