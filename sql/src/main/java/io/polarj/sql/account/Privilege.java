package io.polarj.sql.account;

import io.polarj.sql.account.Resource.Level;
import java.util.List;
import java.util.stream.Stream;

/**
 * MySQL's privileges in the order of SHOW GRANTS, each with the narrowest level it can be granted
 * at.
 */
public enum Privilege {
  SELECT(Level.COLUMN),
  INSERT(Level.COLUMN),
  UPDATE(Level.COLUMN),
  DELETE(Level.TABLE),
  CREATE(Level.TABLE),
  DROP(Level.TABLE),
  RELOAD(Level.GLOBAL),
  SHUTDOWN(Level.GLOBAL),
  PROCESS(Level.GLOBAL),
  FILE(Level.GLOBAL),
  GRANT_OPTION(Level.TABLE),
  REFERENCES(Level.COLUMN),
  INDEX(Level.TABLE),
  ALTER(Level.TABLE),
  SHOW_DATABASES(Level.GLOBAL),
  SUPER(Level.GLOBAL),
  CREATE_TEMPORARY_TABLES(Level.DATABASE),
  LOCK_TABLES(Level.DATABASE),
  EXECUTE(Level.PROCEDURE),
  REPLICATION_SLAVE(Level.GLOBAL),
  REPLICATION_CLIENT(Level.GLOBAL),
  CREATE_VIEW(Level.TABLE),
  SHOW_VIEW(Level.TABLE),
  CREATE_ROUTINE(Level.DATABASE),
  ALTER_ROUTINE(Level.PROCEDURE),
  CREATE_USER(Level.GLOBAL),
  EVENT(Level.DATABASE),
  TRIGGER(Level.TABLE),
  CREATE_TABLESPACE(Level.GLOBAL),
  CREATE_ROLE(Level.GLOBAL),
  DROP_ROLE(Level.GLOBAL),
  ALLOW_NONEXISTENT_DEFINER(Level.GLOBAL),
  CONNECTION_ADMIN(Level.GLOBAL),
  FLUSH_TABLES(Level.GLOBAL),
  ROLE_ADMIN(Level.GLOBAL),
  SET_ANY_DEFINER(Level.GLOBAL),
  SHOW_ROUTINE(Level.GLOBAL),
  SYSTEM_USER(Level.GLOBAL),
  SYSTEM_VARIABLES_ADMIN(Level.GLOBAL),
  XA_RECOVER_ADMIN(Level.GLOBAL);

  private final Level narrowest;

  Privilege(Level narrowest) {
    this.narrowest = narrowest;
  }

  public boolean appliesTo(Level level) {
    return switch (level) {
      case GLOBAL -> true;
      case DATABASE -> narrowest != Level.GLOBAL;
      case TABLE -> narrowest == Level.TABLE || narrowest == Level.COLUMN;
      case COLUMN -> narrowest == Level.COLUMN;
      case PROCEDURE, FUNCTION -> narrowest == Level.PROCEDURE || this == GRANT_OPTION;
    };
  }

  /** The meaning of ALL PRIVILEGES at a level. */
  public static List<Privilege> all(Level level) {
    return Stream.of(values())
        .filter(privilege -> privilege != GRANT_OPTION && privilege.appliesTo(level))
        .toList();
  }

  /**
   * MySQL spells its dynamic privileges with underscores and gives them no column in mysql.user.
   */
  public boolean dynamic() {
    return compareTo(DROP_ROLE) > 0;
  }

  public String sqlName() {
    return dynamic() ? name() : name().replace('_', ' ');
  }
}
