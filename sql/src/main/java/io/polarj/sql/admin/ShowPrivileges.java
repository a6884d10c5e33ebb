package io.polarj.sql.admin;

import io.polarj.sql.account.Privilege;
import java.util.Locale;

/** SHOW PRIVILEGES. Tools build their GRANT forms from its contexts, which are MySQL's. */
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
          "");
    }
    return table.row("Usage", SERVER, "");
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
