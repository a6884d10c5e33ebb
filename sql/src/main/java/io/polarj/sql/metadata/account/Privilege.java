package io.polarj.sql.metadata.account;

import io.polarj.sql.metadata.account.Resource.Level;
import java.util.List;
import java.util.stream.Stream;

/**
 * MySQL's privileges in the order of SHOW GRANTS, each with the narrowest level it can be granted
 * at. Some dynamic ones guard features that PolarJ lacks, and exist so that accounts can be moved.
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
  APPLICATION_PASSWORD_ADMIN(Level.GLOBAL),
  AUDIT_ABORT_EXEMPT(Level.GLOBAL),
  AUDIT_ADMIN(Level.GLOBAL),
  AUTHENTICATION_POLICY_ADMIN(Level.GLOBAL),
  BACKUP_ADMIN(Level.GLOBAL),
  BINLOG_ADMIN(Level.GLOBAL),
  BINLOG_ENCRYPTION_ADMIN(Level.GLOBAL),
  CLONE_ADMIN(Level.GLOBAL),
  CONNECTION_ADMIN(Level.GLOBAL),
  ENCRYPTION_KEY_ADMIN(Level.GLOBAL),
  FIREWALL_EXEMPT(Level.GLOBAL),
  FLUSH_OPTIMIZER_COSTS(Level.GLOBAL),
  FLUSH_PRIVILEGES(Level.GLOBAL),
  FLUSH_STATUS(Level.GLOBAL),
  FLUSH_TABLES(Level.GLOBAL),
  FLUSH_USER_RESOURCES(Level.GLOBAL),
  GROUP_REPLICATION_ADMIN(Level.GLOBAL),
  GROUP_REPLICATION_STREAM(Level.GLOBAL),
  INNODB_REDO_LOG_ARCHIVE(Level.GLOBAL),
  INNODB_REDO_LOG_ENABLE(Level.GLOBAL),
  OPTIMIZE_LOCAL_TABLE(Level.GLOBAL),
  PASSWORDLESS_USER_ADMIN(Level.GLOBAL),
  PERSIST_RO_VARIABLES_ADMIN(Level.GLOBAL),
  REPLICATION_APPLIER(Level.GLOBAL),
  REPLICATION_SLAVE_ADMIN(Level.GLOBAL),
  RESOURCE_GROUP_ADMIN(Level.GLOBAL),
  RESOURCE_GROUP_USER(Level.GLOBAL),
  ROLE_ADMIN(Level.GLOBAL),
  SENSITIVE_VARIABLES_OBSERVER(Level.GLOBAL),
  SERVICE_CONNECTION_ADMIN(Level.GLOBAL),
  SESSION_VARIABLES_ADMIN(Level.GLOBAL),
  SET_ANY_DEFINER(Level.GLOBAL),
  SHOW_ROUTINE(Level.GLOBAL),
  SYSTEM_USER(Level.GLOBAL),
  SYSTEM_VARIABLES_ADMIN(Level.GLOBAL),
  TABLE_ENCRYPTION_ADMIN(Level.GLOBAL),
  TELEMETRY_LOG_ADMIN(Level.GLOBAL),
  TRANSACTION_GTID_TAG(Level.GLOBAL),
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
