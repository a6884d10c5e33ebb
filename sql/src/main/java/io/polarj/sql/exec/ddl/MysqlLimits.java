package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.lex.ExpressionCalls;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.Mysql9Functions;
import io.polarj.sql.session.binlog.MysqlNames;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.calcite.rex.RexUtil;

/**
 * Finds the parts of a table's definition that PolarJ accepts and MySQL refuses in any spelling.
 * Single use.
 */
final class MysqlLimits {
  private static final int MAX_COLUMNS = 1017;
  private static final int MAX_INDEXES = 64;
  private static final int MAX_KEY_PARTS = 16;
  private static final int MAX_MEMBER_LENGTH = 255;
  private static final int MAX_SHORT_BYTES = 255;
  private static final int MAX_RECORD_BYTES = 8126;
  private static final int RECORD_HEADER_BYTES = 18;
  private static final int ROW_ID_BYTES = 6;

  /** InnoDB can move a value of varying length out of the page if it is longer. */
  private static final int MAX_INLINE_BYTES = 40;

  private static final Set<String> NOT_IN_DEFAULTS =
      Set.of(
          "BENCHMARK",
          "FOUND_ROWS",
          "GET_LOCK",
          "IS_FREE_LOCK",
          "IS_USED_LOCK",
          "LAST_INSERT_ID",
          "LOAD_FILE",
          "RELEASE_ALL_LOCKS",
          "RELEASE_LOCK",
          "ROW_COUNT",
          "SLEEP",
          "VERSION");
  private static final Pattern INNODB_COLUMN = Pattern.compile("(?i)DB_(ROW_ID|TRX_ID|ROLL_PTR)");
  private static final TableIndex BY_CHECK =
      table -> table.checks().stream().map(check -> indexKey(table.schema(), check.name()));

  private final TableDef table;
  private final Catalog catalog;
  private final Session session;
  private final List<String> violations = new ArrayList<>();

  private MysqlLimits(TableDef table, Catalog catalog, Session session) {
    this.table = table;
    this.catalog = catalog;
    this.session = session;
  }

  static List<String> violations(TableDef table, Catalog catalog, Session session) {
    MysqlLimits limits = new MysqlLimits(table, catalog, session);
    limits.checkTable();
    table.declaredColumns().forEach(limits::checkColumn);
    table.columns().stream()
        .filter(ColumnDef::generated)
        .map(column -> column.generation().sql())
        .forEach(sql -> limits.checkFunctions(sql, "the expression " + sql));
    table.indexes().forEach(limits::checkIndex);
    table.checks().forEach(limits::checkCondition);
    table.foreignKeys().forEach(limits::checkForeignKey);
    return limits.violations;
  }

  private void refuseIf(boolean violated, String subject) {
    if (violated) {
      violations.add("MySQL refuses " + subject);
    }
  }

  private void checkName(String name) {
    refuseIf(!MysqlNames.isValid(name), "the name '" + name + "'");
  }

  private void checkTable() {
    checkName(table.name());
    refuseIf(table.columns().size() > MAX_COLUMNS, "more than " + MAX_COLUMNS + " columns");
    refuseIf(
        table.indexes().size() - (table.hasPrimaryKey() ? 0 : 1) > MAX_INDEXES,
        "more than " + MAX_INDEXES + " indexes");
    refuseIf(
        recordBytes() >= MAX_RECORD_BYTES,
        "a row that can need " + MAX_RECORD_BYTES + " bytes within its page");
    table.indexes().stream()
        .filter(this::canCluster)
        .findFirst()
        .ifPresent(index ->
            refuseIf(
                !index.options().visible(),
                "to hide the index '" + index.name() + "', which is its primary key"));
  }

  private boolean canCluster(IndexDef index) {
    return index.unique()
        && !index.columns().isEmpty()
        && index.columns().stream()
            .allMatch(part ->
                part.prefixLength() == 0 && !column(part).nullable() && !column(part).virtual());
  }

  private ColumnDef column(IndexColumn part) {
    return table.columns().get(part.column());
  }

  private long recordBytes() {
    List<ColumnDef> stored = table.columns().stream().filter(column -> !column.virtual()).toList();
    return RECORD_HEADER_BYTES
        + (table.hasPrimaryKey() ? 0 : ROW_ID_BYTES)
        + Math.ceilDiv(stored.stream().filter(ColumnDef::nullable).count(), Byte.SIZE)
        + stored.stream().mapToLong(column -> inlineBytes(column.type())).sum();
  }

  private static long inlineBytes(ColumnType type) {
    long bytes = MySqlTypes.isLarge(type) ? Long.MAX_VALUE : StorageSizes.valueBytes(type);
    boolean varies =
        MySqlTypes.isLarge(type)
            || StorageSizes.isVarying(type)
            || (type.kind() == TypeKind.CHAR && StorageSizes.characterBytes(type) > 1);
    return varies ? Math.min(bytes, MAX_INLINE_BYTES) + 1 : bytes;
  }

  private void checkColumn(ColumnDef column) {
    ColumnType type = column.type();
    String of = " of the column '" + column.name() + "'";
    checkName(column.name());
    Long srid = GeometryType.srid(type);
    refuseIf(
        srid != null && !ReferenceSystems.isKnown(srid.intValue()),
        "SRID " + srid + " unless its ST_SPATIAL_REFERENCE_SYSTEMS lists it");
    boolean misusesDocumentId =
        column.name().equalsIgnoreCase("FTS_DOC_ID")
            && (!column.name().equals("FTS_DOC_ID")
                || type.kind() != TypeKind.BIGINT
                || column.nullable());
    refuseIf(misusesDocumentId || INNODB_COLUMN.matcher(column.name()).matches(), "the name" + of);
    refuseIf(
        column.autoIncrement() && !MySqlTypes.isInteger(type), "AUTO_INCREMENT for the type" + of);
    refuseIf(type.kind() == TypeKind.BIT && type.length() == 0, "the length" + of);
    refuseIf(
        type.members().stream().anyMatch(member -> member.length() > MAX_MEMBER_LENGTH),
        "the long members" + of);
    refuseIf(
        type.kind() == TypeKind.ENUM
            && "''".equals(column.defaultSql())
            && !type.members().contains(""),
        "the default" + of);
    refuseIf(
        column.hasExpressionDefault() && readsSession(column.defaultSql()), "the default" + of);
    if (column.hasExpressionDefault()) {
      checkFunctions(column.defaultSql(), "the default" + of);
    }
  }

  private void checkFunctions(String expression, String place) {
    List<Token> tokens = Lexer.tokens(expression, LexerOptions.DEFAULT);
    Mysql9Functions.ofVectors(tokens)
        .ifPresent(call -> violations.add("MySQL 8.4 lacks " + call + " in " + place));
    Mysql9Functions.removed(tokens)
        .ifPresent(call -> violations.add("MySQL 9.6 refuses " + call + " in " + place));
  }

  private void checkIndex(IndexDef index) {
    checkName(index.name());
    refuseIf(
        index.columns().size() > MAX_KEY_PARTS,
        "more than " + MAX_KEY_PARTS + " columns in the index '" + index.name() + "'");
    for (IndexColumn part : index.columns()) {
      ColumnType type = column(part).type();
      long bytes = StorageSizes.keyBytes(type, part.prefixLength());
      boolean tiny = type.kind() == TypeKind.TINYTEXT || type.kind() == TypeKind.TINYBLOB;
      refuseIf(
          bytes == 0 || (tiny && bytes > MAX_SHORT_BYTES),
          "the length of '" + column(part).name() + "' in the index '" + index.name() + "'");
    }
  }

  private static String indexKey(String schema, String check) {
    return TableIndex.key(schema, TableIndex.ignoringCase(check));
  }

  /** Whether another table of the same database has a CHECK of this name. */
  static boolean hasCheckElsewhere(Catalog catalog, ObjectName table, String check) {
    return catalog.find(BY_CHECK, indexKey(table.schema(), check)).stream()
        .anyMatch(other -> !other.name().equals(table.table()));
  }

  private void checkCondition(CheckConstraint check) {
    checkName(check.name());
    checkFunctions(check.condition(), "the CHECK '" + check.name() + "'");
    refuseIf(
        hasCheckElsewhere(catalog, ObjectName.of(table), check.name()),
        "a second CHECK named '" + check.name() + "' in one database");
    refuseIf(
        readsSession(check.condition())
            || !RexUtil.isDeterministic(
                TableExpressions.bind(check.condition(), table, BindInputs.of(session))),
        "the CHECK '" + check.name() + "', which is not deterministic");
  }

  private static boolean readsSession(String expression) {
    return Lexer.tokens(expression, LexerOptions.DEFAULT).stream()
            .anyMatch(token ->
                token.kind() == TokenKind.USER_VARIABLE
                    || token.kind() == TokenKind.SYSTEM_VARIABLE)
        || ExpressionCalls.any(expression, NOT_IN_DEFAULTS);
  }

  private void checkForeignKey(ForeignKey key) {
    ColumnExpressions expressions = new ColumnExpressions(table, session);
    refuseIf(
        key.onDelete().changesChildren()
            && table.columns().stream()
                .filter(column -> column.generated() && !column.virtual())
                .flatMap(column -> expressions.inputs(column).stream())
                .anyMatch(input -> key.columns().contains(input.name())),
        "the cascade of '" + key.name() + "' on an input of a stored generated column");
    TableDef parent =
        key.references(table) ? table : catalog.table(key.parentSchema(), key.parentTable());
    refuseIf(
        parent != null
            && !collations(table, key.columns()).equals(collations(parent, key.parentColumns())),
        "the different collations in the foreign key '" + key.name() + "'");
  }

  private static List<Collation> collations(TableDef table, List<String> columns) {
    return Arrays.stream(table.ordinals(columns))
        .mapToObj(i -> table.columns().get(i).type().collation().current())
        .toList();
  }
}
