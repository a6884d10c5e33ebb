package io.polarj.sql.catalog.text;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.context.Store;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.VersionComments;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.temporal.TimestampDefaults;
import io.polarj.sql.value.type.MySqlTypes;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Prints the statements of SHOW CREATE TABLE and SHOW CREATE DATABASE, which dumps consist of. */
public final class CreateStatements {
  private static final Pattern HEX_OF_ASCII = Pattern.compile("0x(?:[0-7][0-9A-F])++");

  private final Catalog catalog;
  private final Session session;
  private final ZoneId zone;
  private final NameQuoting quoting;
  private final boolean withOptions;

  public CreateStatements(Catalog catalog, Session session) {
    this(catalog, session, true);
  }

  /** For SHOW, which omits the options of tables and indexes under the sql_mode ANSI. */
  public static CreateStatements shown(Catalog catalog, Session session) {
    return new CreateStatements(catalog, session, !session.sqlMode(SqlMode.ANSI));
  }

  private CreateStatements(Catalog catalog, Session session, boolean withOptions) {
    this.withOptions = withOptions;
    this.catalog = catalog;
    this.session = session;
    this.zone = session.timeZone();
    this.quoting = NameQuoting.of(session);
  }

  public String createDatabase(String schema, boolean ifNotExists) {
    Collation collation = SystemSchemas.collation(schema, catalog);
    return "CREATE DATABASE "
        + (ifNotExists ? "/*!32312 IF NOT EXISTS*/ " : "")
        + name(schema)
        + " /*!40100 DEFAULT CHARACTER SET "
        + collation.characterSet().sqlName()
        + (isImplied(collation) ? "" : " COLLATE " + collation.sqlName())
        + " */ /*!80016 DEFAULT ENCRYPTION='N' */";
  }

  /** The default collation of utf8mb4 differs between MySQL versions, so it is always printed. */
  private static boolean isImplied(Collation collation) {
    return collation == collation.characterSet().defaultCollation()
        && collation != Collation.DEFAULT;
  }

  /** Returns the CREATE TABLE statement. A {@code nextAutoIncrement} of 0 or 1 is omitted. */
  public String createTable(TableDef table, long nextAutoIncrement) {
    Collation collation = TableOptions.collation(table, catalog);
    List<String> lines = new ArrayList<>();
    for (ColumnDef column : table.declaredColumns()) {
      lines.add("  " + columnLine(table, TimestampDefaults.inZone(column, zone), collation));
    }
    for (IndexDef index : TableDescription.orderedIndexes(table)) {
      lines.add("  " + indexLine(table, index));
    }
    for (ForeignKey key : table.foreignKeys()) {
      lines.add("  " + quoting.requote(ForeignKeyText.definition(key, table.schema())));
    }
    for (CheckConstraint check : table.checks()) {
      String enforcement = check.enforced() ? "" : " /*!80016 NOT ENFORCED */";
      lines.add(
          "  CONSTRAINT "
              + name(check.name())
              + " CHECK "
              + CanonicalText.of(condition(check), table, session)
              + enforcement);
    }
    StringBuilder text =
        new StringBuilder("CREATE " + Store.of(table).keywords() + " ").append(name(table.name()));
    text.append(" (\n").append(String.join(",\n", lines)).append("\n)");
    if (withOptions) {
      appendOptions(text, table, nextAutoIncrement);
    }
    if (Partitioning.of(table) != null) {
      text.append('\n').append(new PartitionText(table, quoting).clause());
    }
    return text.toString();
  }

  /** Earlier releases took any expression for a CHECK, but a dump must have a condition. */
  private static String condition(CheckConstraint check) {
    return MySqlParser.isPredicate(check.condition())
        ? check.condition()
        : "(" + check.condition() + " <> 0)";
  }

  private void appendOptions(StringBuilder text, TableDef table, long nextAutoIncrement) {
    Collation collation = TableOptions.collation(table, catalog);
    text.append(' ').append(quoting.requote(TableOptions.fileHints(table)));
    text.append("ENGINE=").append(TableOptions.engine(table));
    if (Long.compareUnsigned(nextAutoIncrement, 1) > 0) {
      text.append(" AUTO_INCREMENT=").append(Long.toUnsignedString(nextAutoIncrement));
    }
    text.append(" DEFAULT CHARSET=").append(collation.characterSet().sqlName());
    if (!isImplied(collation)) {
      text.append(" COLLATE=").append(collation.sqlName());
    }
    String hints = TableOptions.hints(table);
    if (!hints.isEmpty()) {
      text.append(' ').append(hints);
    }
    for (String name : List.of("COMMENT", "CONNECTION")) {
      String value = table.options().getOrDefault(name, "");
      if (!value.isEmpty()) {
        text.append(' ').append(name).append('=').append(TypeText.quote(value));
      }
    }
  }

  private String columnLine(TableDef table, ColumnDef column, Collation tableCollation) {
    StringBuilder line = new StringBuilder(name(column.name())).append(' ');
    line.append(TypeText.full(column.type()));
    if (MySqlTypes.isText(column.type().kind())) {
      line.append(collationClause(column, tableCollation));
    }
    if (column.generated()) {
      line.append(" GENERATED ALWAYS AS ")
          .append(resolved(column.generation().sql()))
          .append(' ')
          .append(column.generation().kind());
    }
    if (!column.nullable()) {
      line.append(" NOT NULL");
    } else if (column.type().kind() == TypeKind.TIMESTAMP) {
      line.append(" NULL");
    }
    Long srid = GeometryType.srid(column.type());
    if (srid != null) {
      line.append(" /*!80003 SRID ").append(srid).append(" */");
    }
    if (column.defaultSql() != null) {
      line.append(" DEFAULT ").append(defaultClause(column));
    } else if (column.nullable()
        && !column.generated()
        && takesDefault(column.type())
        && !table.hasDroppedDefault(column)) {
      line.append(" DEFAULT NULL");
    }
    if (column.onUpdateNow()) {
      line.append(" ON UPDATE ").append(TableDescription.currentTimestamp(column));
    }
    if (column.autoIncrement()) {
      line.append(" AUTO_INCREMENT");
    }
    if (column.invisible()) {
      line.append(" /*!80023 INVISIBLE */");
    }
    if (!column.comment().isEmpty()) {
      line.append(" COMMENT ").append(TypeText.quote(column.comment()));
    }
    return line.toString();
  }

  private static String collationClause(ColumnDef column, Collation tableCollation) {
    Collation collation = column.type().collation().current();
    String collate = " COLLATE " + collation.sqlName();
    if (column.explicitCollation() || collation != tableCollation) {
      return " CHARACTER SET " + collation.characterSet().sqlName() + collate;
    }
    return collation == collation.characterSet().defaultCollation() ? "" : collate;
  }

  /** Binary defaults are stored in hexadecimal and printed as strings if they are ASCII. */
  private static String defaultClause(ColumnDef column) {
    String sql = resolved(TableDescription.shownDefault(column));
    return HEX_OF_ASCII.matcher(sql).matches()
        ? TypeText.quote(
            new String(HexFormat.of().parseHex(sql.substring(2)), StandardCharsets.US_ASCII))
        : sql;
  }

  /** Releases up to 0.6 kept version comments in expressions that have no canonical text. */
  private static String resolved(String expression) {
    return VersionComments.resolve(expression, LexerOptions.DEFAULT);
  }

  private static boolean takesDefault(ColumnType type) {
    return switch (type.kind()) {
      case TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB -> false;
      default -> true;
    };
  }

  private String indexLine(TableDef table, IndexDef index) {
    StringBuilder line = new StringBuilder();
    if (index.primary()) {
      line.append("PRIMARY KEY");
    } else {
      line.append(index.kind().isSearch() ? index.kind() + " " : "");
      line.append(index.unique() ? "UNIQUE KEY " : "KEY ").append(name(index.name()));
    }
    line.append(" (");
    for (int i = 0; i < index.columns().size(); i++) {
      IndexColumn part = index.columns().get(i);
      ColumnDef column = table.columns().get(part.column());
      line.append(i == 0 ? "" : ",")
          .append(column.hidden() ? resolved(column.generation().sql()) : name(column.name()));
      if (part.prefixLength() > 0) {
        line.append('(').append(part.prefixLength()).append(')');
      }
      line.append(part.descending() ? " DESC" : "");
    }
    IndexOptions options = withOptions ? index.options() : IndexOptions.DEFAULT;
    line.append(options.usingBtree() ? ") USING BTREE" : ")");
    VectorMetric metric = index.options().vector().metric();
    if (metric != VectorMetric.EUCLIDEAN) {
      line.append(" DISTANCE=").append(metric.name().toLowerCase(Locale.ROOT));
    }
    if (!options.comment().isEmpty()) {
      line.append(" COMMENT ").append(TypeText.quote(options.comment()));
    }
    line.append(options.visible() ? "" : " /*!80000 INVISIBLE */");
    return line.append(
            index.options().words().ngram()
                ? " /*!50100 WITH PARSER " + name("ngram") + " */ "
                : "")
        .toString();
  }

  private String name(String name) {
    return quoting.name(name);
  }
}
