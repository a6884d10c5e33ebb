package io.polarj.sql.catalog;

import java.util.List;
import java.util.Locale;

/** The schemas that every MySQL server has. They hold only virtual tables. */
public final class SystemSchemas {
  public static final String INFORMATION_SCHEMA = "information_schema";
  private static final List<String> NAMES =
      List.of(INFORMATION_SCHEMA, "mysql", "performance_schema", "sys");

  private SystemSchemas() {}

  public static List<String> names() {
    return NAMES;
  }

  /** Whether the name is a system schema. Only information_schema is matched case-insensitively. */
  public static boolean is(String schema) {
    return NAMES.contains(schema) || NAMES.contains(schema.toLowerCase(Locale.ROOT));
  }
}
