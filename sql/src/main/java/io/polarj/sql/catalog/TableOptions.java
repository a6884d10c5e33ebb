package io.polarj.sql.catalog;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.Archiving;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.sql.value.type.Collations;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;

/** Interprets the options of a table's definition. */
public final class TableOptions {
  /**
   * Storage hints in MySQL's order. Only STATS_AUTO_RECALC and STATS_SAMPLE_PAGES have an effect.
   */
  private static final List<String> HINTS =
      List.of(
          "MIN_ROWS",
          "MAX_ROWS",
          "AVG_ROW_LENGTH",
          "PACK_KEYS",
          "STATS_PERSISTENT",
          "STATS_AUTO_RECALC",
          "STATS_SAMPLE_PAGES",
          "CHECKSUM",
          "DELAY_KEY_WRITE",
          "ROW_FORMAT",
          "KEY_BLOCK_SIZE");

  /** The same hints as CREATE_OPTIONS spells and orders them. */
  private static final List<String> CREATE_OPTIONS =
      List.of(
          "max_rows",
          "min_rows",
          "avg_row_length",
          "row_format",
          "stats_sample_pages",
          "stats_auto_recalc",
          "KEY_BLOCK_SIZE",
          "stats_persistent",
          "pack_keys",
          "checksum",
          "delay_key_write");

  private static final Set<String> ZERO_IS_NOT_DEFAULT =
      Set.of("PACK_KEYS", "STATS_PERSISTENT", "STATS_AUTO_RECALC");

  private static final String CREATED_MILLIS = "CREATED_MILLIS";

  private TableOptions() {}

  /** The default collation. A table of dictionary format 1 may have only that of its database. */
  public static Collation collation(TableDef table, Catalog catalog) {
    String name = table.options().get("COLLATE");
    return name != null
        ? Collations.byName(name)
        : Collations.of(table.options(), catalog.collation(table.schema()));
  }

  /** Returns the options to store for a table with this default collation. */
  public static Map<String, String> withCollation(
      Map<String, String> options, Collation collation) {
    Map<String, String> stored = new LinkedHashMap<>(options);
    stored.put("CHARSET", collation.characterSet().sqlName());
    stored.put("COLLATE", collation.sqlName());
    return stored;
  }

  /** Records the time of a new table's creation. */
  public static TableDef createdAt(TableDef table, Instant time) {
    Map<String, String> options = new LinkedHashMap<>(table.options());
    options.put(CREATED_MILLIS, Long.toString(time.toEpochMilli()));
    return table.withOptions(options);
  }

  /** Null for a table of release 0.2 or earlier. */
  public static Instant created(TableDef table) {
    String millis = table.options().get(CREATED_MILLIS);
    return millis == null ? null : Instant.ofEpochMilli(Long.parseLong(millis));
  }

  /** The engine that the table reports. MyISAM and MEMORY are only names for the storage. */
  public static String engine(TableDef table) {
    return switch (table.options().getOrDefault("ENGINE", "").toUpperCase(Locale.ROOT)) {
      case "MYISAM" -> "MyISAM";
      case "MEMORY", "HEAP" -> "MEMORY";
      default -> IndexStructure.of(table).engineName();
    };
  }

  public static String rowFormat(TableDef table) {
    String format = Objects.requireNonNullElse(hint(table, "ROW_FORMAT"), "DYNAMIC");
    return format.charAt(0) + format.substring(1).toLowerCase(Locale.ROOT);
  }

  /** CREATE_OPTIONS of information_schema.TABLES. */
  public static String createOptions(TableDef table) {
    String options = print(table, CREATE_OPTIONS, '"');
    return Partitioning.of(table) == null ? options : (options + " partitioned").strip();
  }

  /** The hints that SHOW CREATE TABLE prints before the engine, each followed by a space. */
  public static String fileHints(TableDef table) {
    String step = hint(table, "AUTOEXTEND_SIZE");
    return ("INNODB_FILE_PER_TABLE".equals(hint(table, "TABLESPACE"))
            ? "/*!50100 TABLESPACE `innodb_file_per_table` */ "
            : "")
        + (step == null ? "" : "/*!80023 AUTOEXTEND_SIZE=" + step + " */ ");
  }

  /** The hints as SHOW CREATE TABLE prints them. */
  public static String hints(TableDef table) {
    return print(table, HINTS, '\'');
  }

  private static String print(TableDef table, List<String> names, char quote) {
    StringJoiner text = new StringJoiner(" ");
    for (String name : names) {
      String value = hint(table, name.toUpperCase(Locale.ROOT));
      if (value != null) {
        text.add(name + "=" + value);
      }
    }
    String compression = table.options().getOrDefault("COMPRESSION", "");
    if (compression.matches("(?i)zlib|lz4|none")) {
      text.add("COMPRESSION=" + quote + compression + quote);
    }
    if (TableStorage.of(table).cold()) {
      text.add("COLD_STORAGE=1");
    }
    if (Archiving.of(table) != null) {
      text.add("HOT_PARTITIONS=" + Archiving.of(table).hotPartitions());
    }
    return text.toString();
  }

  /** Null for the default. The grammar takes any string, but only a plain word is safe to print. */
  private static String hint(TableDef table, String name) {
    String value = table.options().getOrDefault(name, "DEFAULT").toUpperCase(Locale.ROOT);
    boolean standard =
        value.equals("DEFAULT") || (value.equals("0") && !ZERO_IS_NOT_DEFAULT.contains(name));
    return standard || !value.matches("\\w+") ? null : value;
  }
}
