package io.polarj.sql.catalog;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.value.type.Collations;
import java.util.List;
import java.util.Locale;

/** The schemas that every MySQL server has. They hold only virtual tables. */
public final class SystemSchemas {
  public static final String INFORMATION_SCHEMA = "information_schema";
  public static final String MYSQL = "mysql";
  public static final String PERFORMANCE_SCHEMA = "performance_schema";
  public static final String SYS = "sys";
  private static final List<String> NAMES =
      List.of(INFORMATION_SCHEMA, MYSQL, PERFORMANCE_SCHEMA, SYS);

  private SystemSchemas() {}

  public static List<String> names() {
    return NAMES;
  }

  /** Whether the name is a system schema. Only information_schema is matched case-insensitively. */
  public static boolean is(String schema) {
    return NAMES.contains(schema) || NAMES.contains(schema.toLowerCase(Locale.ROOT));
  }

  /** The collation of any schema. */
  public static Collation collation(String schema, Catalog catalog) {
    return is(schema) ? collation(schema.toLowerCase(Locale.ROOT)) : catalog.collation(schema);
  }

  public static Collation collation(String schema) {
    return schema.equals(INFORMATION_SCHEMA) || schema.equals(MYSQL)
        ? Collations.SYSTEM
        : Collation.DEFAULT;
  }

  /** TABLE_TYPE as in MySQL, by which tools decide whether to copy or check a table. */
  public static String tableType(TableDef table) {
    return switch (table.schema()) {
      case INFORMATION_SCHEMA -> "SYSTEM VIEW";
      case SYS -> table.name().equals("sys_config") ? "BASE TABLE" : "VIEW";
      default -> "BASE TABLE";
    };
  }

  /** The ENGINE that a system schema's tables report, or null. */
  public static String engine(String schema) {
    return switch (schema) {
      case MYSQL -> "InnoDB";
      case PERFORMANCE_SCHEMA -> "PERFORMANCE_SCHEMA";
      default -> null;
    };
  }
}
