package io.polarj.sql.exec.admin;

import io.polarj.sql.metadata.account.Privilege;
import java.util.Locale;

/** SHOW PRIVILEGES. Tools build their GRANT forms from this result, so it equals MySQL's. */
final class ShowPrivileges {
  private static final String SERVER = "Server Admin";

  private ShowPrivileges() {}

  static ShowTable table() {
    ShowTable table = new ShowTable().text("Privilege", "Context", "Comment");
    for (Privilege privilege : Privilege.values()) {
      String name = privilege.sqlName();
      table.row(
          privilege.dynamic() ? name : name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT),
          context(privilege),
          comment(privilege));
    }
    return table
        .row("Proxy", SERVER, "To make proxy user possible")
        .row("Usage", SERVER, "No privileges - allow connect only");
  }

  private static String comment(Privilege privilege) {
    return switch (privilege) {
      case ALTER -> "To alter the table";
      case ALTER_ROUTINE -> "To alter or drop stored functions/procedures";
      case CREATE -> "To create new databases and tables";
      case CREATE_ROUTINE -> "To use CREATE FUNCTION/PROCEDURE";
      case CREATE_ROLE -> "To create new roles";
      case CREATE_TEMPORARY_TABLES -> "To use CREATE TEMPORARY TABLE";
      case CREATE_VIEW -> "To create new views";
      case CREATE_USER -> "To create new users";
      case DELETE -> "To delete existing rows";
      case DROP -> "To drop databases, tables, and views";
      case DROP_ROLE -> "To drop roles";
      case EVENT -> "To create, alter, drop and execute events";
      case EXECUTE -> "To execute stored routines";
      case FILE -> "To read and write files on the server";
      case GRANT_OPTION -> "To give to other users those privileges you possess";
      case INDEX -> "To create or drop indexes";
      case INSERT -> "To insert data into tables";
      case LOCK_TABLES -> "To use LOCK TABLES (together with SELECT privilege)";
      case PROCESS -> "To view the plain text of currently executing queries";
      case REFERENCES -> "To have references on tables";
      case RELOAD -> "To reload or refresh tables, logs and privileges";
      case REPLICATION_CLIENT -> "To ask where the slave or master servers are";
      case REPLICATION_SLAVE -> "To read binary log events from the master";
      case SELECT -> "To retrieve rows from table";
      case SHOW_DATABASES -> "To see all databases with SHOW DATABASES";
      case SHOW_VIEW -> "To see views with SHOW CREATE VIEW";
      case SHUTDOWN -> "To shut down the server";
      case SUPER -> "To use KILL thread, SET GLOBAL, CHANGE REPLICATION SOURCE, etc.";
      case TRIGGER -> "To use triggers";
      case CREATE_TABLESPACE -> "To create/alter/drop tablespaces";
      case UPDATE -> "To update existing rows";
      default -> "";
    };
  }

  private static String context(Privilege privilege) {
    return switch (privilege) {
      case SELECT, INSERT, UPDATE, DELETE, ALTER, INDEX, CREATE_VIEW, SHOW_VIEW, TRIGGER ->
          "Tables";
      case CREATE -> "Databases,Tables,Indexes";
      case DROP, REFERENCES -> "Databases,Tables";
      case CREATE_ROUTINE, CREATE_TEMPORARY_TABLES, LOCK_TABLES -> "Databases";
      case EXECUTE, ALTER_ROUTINE -> "Functions,Procedures";
      case GRANT_OPTION -> "Databases,Tables,Functions,Procedures";
      case FILE -> "File access on server";
      default -> SERVER;
    };
  }
}
