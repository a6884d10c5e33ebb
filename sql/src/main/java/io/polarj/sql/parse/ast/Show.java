package io.polarj.sql.parse.ast;

import com.google.common.collect.ImmutableList;
import java.util.List;

/**
 * SHOW or DESCRIBE. The schema, the object's name, the LIKE pattern and the WHERE condition are
 * null if absent.
 */
public record Show(
    Kind kind, boolean full, String schema, String name, String like, Expression where)
    implements Statement.Command {
  /** The syntax that follows a kind's keywords. */
  public enum Operand {
    NONE,
    FILTER,
    FROM_SCHEMA,
    FROM_TABLE,
    SCHEMA,
    OBJECT
  }

  /** What is shown. The parser tries the spellings in this order. */
  public enum Kind {
    DATABASES(Operand.FILTER, "DATABASES", "SCHEMAS"),
    TABLES(Operand.FROM_SCHEMA, "TABLES"),
    TABLE_STATUS(Operand.FROM_SCHEMA, "TABLE STATUS"),
    OPEN_TABLES(Operand.FROM_SCHEMA, "OPEN TABLES"),
    CREATE_DATABASE_IF_NOT_EXISTS(
        Operand.SCHEMA, "CREATE DATABASE IF NOT EXISTS", "CREATE SCHEMA IF NOT EXISTS"),
    CREATE_DATABASE(Operand.SCHEMA, "CREATE DATABASE", "CREATE SCHEMA"),
    CREATE_TABLE(Operand.OBJECT, "CREATE TABLE"),
    CREATE_VIEW(Operand.OBJECT, "CREATE VIEW"),
    CREATE_PROCEDURE(Operand.OBJECT, "CREATE PROCEDURE"),
    CREATE_FUNCTION(Operand.OBJECT, "CREATE FUNCTION"),
    CREATE_TRIGGER(Operand.OBJECT, "CREATE TRIGGER"),
    CREATE_EVENT(Operand.OBJECT, "CREATE EVENT"),
    COLUMNS(Operand.FROM_TABLE, "COLUMNS", "FIELDS"),
    INDEXES(Operand.FROM_TABLE, "INDEX", "INDEXES", "KEYS"),
    TRIGGERS(Operand.FROM_SCHEMA, "TRIGGERS"),
    EVENTS(Operand.FROM_SCHEMA, "EVENTS"),
    PROCEDURE_STATUS(Operand.FILTER, "PROCEDURE STATUS"),
    FUNCTION_STATUS(Operand.FILTER, "FUNCTION STATUS"),
    GLOBAL_VARIABLES(Operand.FILTER, "GLOBAL VARIABLES"),
    VARIABLES(Operand.FILTER, "VARIABLES", "SESSION VARIABLES", "LOCAL VARIABLES"),
    GLOBAL_STATUS(Operand.FILTER, "GLOBAL STATUS"),
    STATUS(Operand.FILTER, "STATUS", "SESSION STATUS", "LOCAL STATUS"),
    PROCESSLIST(Operand.NONE, "PROCESSLIST"),
    ENGINE_INNODB_STATUS(Operand.NONE, "ENGINE INNODB STATUS"),
    ENGINE_DETAILS(Operand.NONE, "ENGINE PERFORMANCE_SCHEMA STATUS", "ENGINE INNODB MUTEX"),
    ENGINES(Operand.NONE, "ENGINES", "STORAGE ENGINES"),
    COLLATION(Operand.FILTER, "COLLATION"),
    CHARACTER_SET(Operand.FILTER, "CHARACTER SET", "CHARSET"),

    REPLICA_STATUS(Operand.NONE, "REPLICA STATUS"),
    SLAVE_STATUS(Operand.NONE, "SLAVE STATUS"),
    REPLICAS(Operand.NONE, "REPLICAS"),
    SLAVE_HOSTS(Operand.NONE, "SLAVE HOSTS"),
    PLUGINS(Operand.NONE, "PLUGINS"),
    PRIVILEGES(Operand.NONE, "PRIVILEGES"),
    PROFILES(Operand.NONE, "PROFILES");

    private final Operand operand;
    private final ImmutableList<String> spellings;

    Kind(Operand operand, String... spellings) {
      this.operand = operand;
      this.spellings = ImmutableList.copyOf(spellings);
    }

    public Operand operand() {
      return operand;
    }

    /** Whether it takes LIKE or WHERE. */
    public boolean filtered() {
      return switch (operand) {
        case FILTER, FROM_SCHEMA, FROM_TABLE -> true;
        case NONE, SCHEMA, OBJECT -> false;
      };
    }

    public List<String> spellings() {
      return spellings;
    }
  }

  public TableName object() {
    return new TableName(schema, name);
  }
}
