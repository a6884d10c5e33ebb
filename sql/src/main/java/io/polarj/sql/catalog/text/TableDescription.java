package io.polarj.sql.catalog.text;

import com.google.common.primitives.Floats;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.catalog.ReportedStatistics;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.context.Store;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.value.geometry.CellGrids;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The results of SHOW COLUMNS and SHOW INDEX for a table. */
public final class TableDescription {
  private TableDescription() {}

  /**
   * Rows of SHOW [FULL] COLUMNS: Field, Type, [Collation,] Null, Key, Default, Extra [, Privileges,
   * Comment].
   */
  public static List<Object[]> columns(TableDef table, boolean full, Privileges privileges) {
    List<Object[]> rows = new ArrayList<>();
    for (int i = 0; i < table.columns().size() && !table.columns().get(i).hidden(); i++) {
      ColumnDef column = table.columns().get(i);
      List<Object> row = new ArrayList<>();
      row.add(column.name());
      row.add(TypeText.full(column.type()));
      if (full) {
        row.add(collationName(column.type()));
      }
      row.add(column.nullable() ? "YES" : "NO");
      row.add(key(table, i));
      row.add(defaultValue(column));
      row.add(extra(column));
      if (full) {
        row.add(privileges(table, column, privileges));
        row.add(column.comment());
      }
      rows.add(row.toArray());
    }
    return rows;
  }

  /** The account's privileges on a column. */
  public static String privileges(TableDef table, ColumnDef column, Privileges held) {
    if (table.schema().equals(SystemSchemas.INFORMATION_SCHEMA)) {
      return "select";
    }
    if (held.unrestricted()) {
      return "select,insert,update,references";
    }
    Resource resource = Store.resourceOf(table).withColumn(column.name());
    return Privilege.all(Resource.Level.COLUMN).stream()
        .filter(privilege -> held.allows(privilege, resource))
        .map(privilege -> privilege.sqlName().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(","));
  }

  /** The collation of a character column, else null. */
  public static String collationName(ColumnType type) {
    return MySqlTypes.isText(type.kind()) ? type.collation().sqlName() : null;
  }

  /**
   * The declared indexes in MySQL's order: primary, unique on NOT NULL columns, unique, others,
   * FULLTEXT.
   */
  public static List<IndexDef> orderedIndexes(TableDef table) {
    return table.indexes().stream()
        .filter(index -> !index.columns().isEmpty())
        .sorted(IndexOrder.of(table.columns()))
        .toList();
  }

  private static boolean canBePrimary(TableDef table, IndexDef index) {
    return index.primary()
        || (index.unique()
            && index.columns().stream()
                .allMatch(part ->
                    part.prefixLength() == 0 && !table.columns().get(part.column()).nullable()));
  }

  static String currentTimestamp(ColumnDef column) {
    int digits = column.type().scale();
    return digits > 0 ? "CURRENT_TIMESTAMP(" + digits + ")" : "CURRENT_TIMESTAMP";
  }

  /** PRI, UNI, MUL or empty. Without a primary key, the first index that could be one is PRI. */
  public static String key(TableDef table, int column) {
    String key = "";
    List<IndexDef> indexes = orderedIndexes(table);
    for (IndexDef index : indexes) {
      for (int i = 0; i < index.columns().size(); i++) {
        if (index.columns().get(i).column() != column) {
          continue;
        }
        if (index.equals(indexes.getFirst()) && canBePrimary(table, index)) {
          return "PRI";
        }
        if (i == 0) {
          boolean alone = index.unique() && index.columns().size() == 1;
          key = alone ? "UNI" : key.isEmpty() ? "MUL" : key;
        }
      }
    }
    return key;
  }

  /**
   * The default as information_schema shows it: an unquoted string, the text of an expression, or
   * null.
   */
  public static String defaultValue(ColumnDef column) {
    String sql = shownDefault(column);
    if (sql == null || sql.equalsIgnoreCase("NULL")) {
      return null;
    }
    if (sql.length() >= 2 && sql.startsWith("'") && sql.endsWith("'")) {
      return (String) Lexer.tokens(sql, LexerOptions.DEFAULT).getFirst().value();
    }
    return sql.startsWith("(") ? sql.substring(1, sql.length() - 1) : sql;
  }

  /** The default as SQL. A FLOAT is stored with all its digits, and shown like a column value. */
  static String shownDefault(ColumnDef column) {
    String sql = column.defaultSql();
    Float number =
        column.type().kind() == TypeKind.FLOAT && sql != null && sql.startsWith("'")
            ? Floats.tryParse(sql.substring(1, sql.length() - 1))
            : null;
    return number == null ? sql : TypeText.quote(ValueText.of(number, column.type()));
  }

  /** The generation expression without its parentheses, or an empty string. */
  public static String expression(ColumnDef column) {
    String sql = column.generated() ? column.generation().sql() : "()";
    return sql.substring(1, sql.length() - 1);
  }

  public static String extra(ColumnDef column) {
    List<String> words = new ArrayList<>();
    if (column.autoIncrement()) {
      words.add("auto_increment");
    }
    if (column.generated()) {
      words.add(column.generation().kind() + " GENERATED");
    }
    boolean generated =
        column.defaultSql() != null
            && (column.defaultSql().startsWith("CURRENT_TIMESTAMP")
                || column.defaultSql().startsWith("("));
    if (generated) {
      words.add("DEFAULT_GENERATED");
    }
    if (column.onUpdateNow()) {
      words.add("on update " + currentTimestamp(column));
    }
    if (column.invisible()) {
      words.add("INVISIBLE");
    }
    return String.join(" ", words);
  }

  /** Rows of SHOW INDEX, in its 15 columns. */
  public static List<Object[]> indexes(TableDef table, ReportedStatistics statistics) {
    List<Object[]> rows = new ArrayList<>();
    for (IndexDef index : orderedIndexes(table)) {
      for (int i = 0; i < index.columns().size(); i++) {
        IndexColumn part = index.columns().get(i);
        ColumnDef column = table.columns().get(part.column());
        rows.add(
            new Object[] {
              table.name(),
              index.unique() ? 0L : 1L,
              index.primary() ? "PRIMARY" : index.name(),
              i + 1L,
              column.hidden() ? null : column.name(),
              index.kind() == IndexKind.FULLTEXT ? null : part.descending() ? "D" : "A",
              statistics.cardinality(index, i),
              part.prefixLength() > 0 ? (long) part.prefixLength() : null,
              null,
              column.nullable() ? "YES" : "",
              index.kind().sqlName(),
              CellGrids.isEmpty(table, index) ? "empty" : "",
              index.options().comment(),
              index.options().visible() ? "YES" : "NO",
              column.hidden() ? expression(column) : null
            });
      }
    }
    return rows;
  }
}
