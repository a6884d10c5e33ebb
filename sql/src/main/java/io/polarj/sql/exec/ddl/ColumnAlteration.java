package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Resolves the column clauses of one ALTER TABLE. DROP, CHANGE, MODIFY, RENAME COLUMN and ALTER
 * COLUMN name columns of the old table, and each column takes at most one of them. FIRST and AFTER
 * use the new names and apply in the order written. Used once, by one thread.
 */
final class ColumnAlteration {
  /**
   * A column of the new table.
   *
   * @param source the old ordinal, or -1 for an added column
   * @param clause the clause that defines or changes the column, or null
   */
  record Column(ColumnDef def, int source, AlterAction clause) {
    /** Whether the statement replaces the column's default or its generation expression. */
    boolean redefined() {
      return clause instanceof AlterAction.PutColumn
          || (clause instanceof AlterAction.SetDefault && !def.generated());
    }
  }

  private static final Set<TokenKind> LITERALS =
      Set.of(TokenKind.STRING, TokenKind.INTEGER, TokenKind.DECIMAL, TokenKind.DOUBLE);

  private final TableDef old;
  private final Clauses clauses;
  private final Collation collation;
  private final Session session;
  private final List<Column> columns = new ArrayList<>();

  /** The old columns that CHANGE or MODIFY redefines, by their clause. */
  private final IdentityHashMap<AlterAction, Column> changed = new IdentityHashMap<>();

  /** {@code collation} is the table's default after the statement. */
  ColumnAlteration(TableDef old, List<AlterAction> actions, Collation collation, Session session) {
    this.old = old;
    this.clauses = new Clauses(actions);
    this.collation = collation;
    this.session = session;
  }

  List<Column> resolve() {
    List<AlterAction.PutColumn> definitions = clauses.remaining(AlterAction.PutColumn.class);
    for (int i = 0; i < old.declaredColumns().size(); i++) {
      successor(i).ifPresent(columns::add);
    }
    requireInputsRemain();
    long added = definitions.stream().filter(put -> put.replaced() == null).count();
    if (added > 0 && columns.size() + added > TableDefinition.MAX_COLUMNS) {
      throw SqlError.TOO_MANY_RESULT_COLUMNS.with();
    }
    definitions.forEach(this::place);
    for (AlterAction clause : clauses.remaining(AlterAction.class)) {
      if (alteredColumn(clause) != null) {
        throw SqlError.BAD_FIELD.with(alteredColumn(clause), old.name());
      }
    }
    if (columns.isEmpty()) {
      throw SqlError.CANT_REMOVE_ALL_FIELDS.with();
    }
    for (AlterAction.DropColumn drop : clauses.remaining(AlterAction.DropColumn.class)) {
      throw SqlError.CANT_DROP_FIELD_OR_KEY.with(drop.name());
    }
    List<AlterAction.Convert> conversions = clauses.remaining(AlterAction.Convert.class);
    List<ColumnDef> completed =
        ImplicitTimestamps.complete(
            columns.stream().map(Column::def).toList(), definitions, session);
    return IntStream.range(0, columns.size())
        .mapToObj(
            i -> new Column(completed.get(i), columns.get(i).source(), columns.get(i).clause()))
        .map(column -> converted(column, conversions))
        .toList();
  }

  /** Empty if the old column is dropped. */
  private Optional<Column> successor(int source) {
    session.statement().step();
    ColumnDef column = old.columns().get(source);
    String name = column.name();
    if (clauses.take(AlterAction.DropColumn.class, AlterAction.DropColumn::name, name) != null) {
      return Optional.empty();
    }
    AlterAction.PutColumn put =
        clauses.take(AlterAction.PutColumn.class, AlterAction.PutColumn::replaced, name);
    if (put != null) {
      if (column.virtual() != put.column().virtual()) {
        throw SqlError.UNSUPPORTED_FOR_GENERATED_COLUMN.with("Changing the STORED status");
      }
      changed.put(put, defined(put, source));
      return Optional.of(changed.get(put));
    }
    AlterAction clause = clauses.take(AlterAction.class, ColumnAlteration::alteredColumn, name);
    ColumnDef altered =
        switch (clause) {
          case AlterAction.RenameColumn rename -> column.withName(rename.to());
          case AlterAction.SetDefault set -> withDefault(column, set.defaultSql());
          case AlterAction.ColumnVisibility alter -> column.withInvisible(!alter.visible());
          case null, default -> column;
        };
    return Optional.of(new Column(altered, source, clause));
  }

  /** The column that RENAME COLUMN or ALTER COLUMN names; null for other clauses. */
  private static String alteredColumn(AlterAction clause) {
    return switch (clause) {
      case AlterAction.RenameColumn rename -> rename.from();
      case AlterAction.SetDefault set -> set.column();
      case AlterAction.ColumnVisibility alter -> alter.column();
      default -> null;
    };
  }

  private ColumnDef withDefault(ColumnDef column, String written) {
    if (written == null) {
      return column.withDefault(null);
    }
    String sql = MySqlTypes.isLarge(column.type()) ? written : withoutParentheses(written);
    if (sql.equalsIgnoreCase("NULL")) {
      boolean valid = column.autoIncrement() || (column.nullable() && !column.generated());
      return column.withDefault(valid ? null : sql);
    }
    if (column.autoIncrement()) {
      // CREATE TABLE refuses such a default, so the table's dump would not load.
      session.warnings().warn(SqlError.INVALID_DEFAULT, column.name());
      return column.withDefault(null);
    }
    return column.withDefault(sql);
  }

  /** Unlike a column definition, SET DEFAULT takes a literal in parentheses as a literal. */
  private static String withoutParentheses(String sql) {
    List<Token> tokens =
        Lexer.tokens(sql, LexerOptions.DEFAULT).stream()
            .filter(token -> token.kind() != TokenKind.END)
            .toList();
    boolean literal =
        sql.startsWith("(")
            && tokens.size() == 3
            && (LITERALS.contains(tokens.get(1).kind()) || tokens.get(1).is("NULL"));
    return literal ? sql.substring(1, sql.length() - 1).strip() : sql;
  }

  /**
   * An expression names its inputs, so they cannot be dropped or renamed unless the statement also
   * replaces the expression. Another column that takes over the name does not count.
   */
  private void requireInputsRemain() {
    ColumnExpressions expressions = new ColumnExpressions(old, session);
    for (int i = 0; i < old.columns().size(); i++) {
      ColumnDef reader = old.columns().get(i);
      for (ColumnDef input : expressions.inputs(reader)) {
        if (keepsExpression(i) && !keepsName(input)) {
          SqlError error =
              reader.hidden()
                  ? SqlError.DEPENDENT_BY_FUNCTIONAL_INDEX
                  : reader.generated()
                      ? SqlError.DEPENDENT_BY_GENERATED_COLUMN
                      : SqlError.DEPENDENT_BY_DEFAULT;
          throw error.with(input.name(), old.name());
        }
      }
    }
  }

  private boolean keepsExpression(int source) {
    if (!old.columns().get(source).hidden()) {
      return columns.stream().anyMatch(column -> column.source() == source && !column.redefined());
    }
    List<AlterAction.DropIndex> drops = clauses.remaining(AlterAction.DropIndex.class);
    return old.indexes().stream()
        .filter(
            index -> drops.stream().noneMatch(drop -> drop.name().equalsIgnoreCase(index.name())))
        .flatMap(index -> index.columns().stream())
        .anyMatch(part -> part.column() == source);
  }

  private boolean keepsName(ColumnDef oldColumn) {
    int source = old.column(oldColumn.name());
    return columns.stream()
        .anyMatch(column ->
            column.source() == source
                && !(column.clause() instanceof AlterAction.RenameColumn)
                && column.def().name().equalsIgnoreCase(oldColumn.name()));
  }

  private Column defined(AlterAction.PutColumn put, int source) {
    return new Column(
        StringColumns.resolve(put.column(), put.collationGiven(), collation, session), source, put);
  }

  /** Inserts an added column, or moves a changed one. */
  private void place(AlterAction.PutColumn put) {
    session.statement().step();
    Column column = put.replaced() == null ? defined(put, -1) : changedBy(put);
    if (put.place() != null) {
      columns.removeIf(each -> each == column);
      String after = put.place().after();
      columns.add(after == null ? 0 : position(after) + 1, column);
    } else if (put.replaced() == null) {
      columns.add(column);
    }
  }

  private Column changedBy(AlterAction.PutColumn put) {
    return Optional.ofNullable(changed.get(put))
        .orElseThrow(() -> SqlError.BAD_FIELD.with(put.replaced(), old.name()));
  }

  private int position(String name) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).def().name().equalsIgnoreCase(name)) {
        return i;
      }
    }
    throw SqlError.BAD_FIELD.with(name, old.name());
  }

  /** CONVERT TO CHARACTER SET also applies to the columns that the statement defines. */
  private static Column converted(Column column, List<AlterAction.Convert> conversions) {
    ColumnDef def = column.def();
    for (AlterAction.Convert convert : conversions) {
      boolean written = column.clause() instanceof AlterAction.PutColumn;
      def =
          written
              ? StringColumns.recollate(def, convert.collation())
              : StringColumns.convert(def, convert.collation());
    }
    return new Column(def, column.source(), column.clause());
  }

  /** Whether INSERT needs a value for a nullable column, which only DROP DEFAULT brings about. */
  static boolean hasDroppedDefault(Column column, TableDef old) {
    ColumnDef def = column.def();
    boolean dropped =
        switch (column.clause()) {
          case AlterAction.PutColumn _ -> false;
          case AlterAction.SetDefault set -> set.defaultSql() == null;
          case null, default -> old.hasDroppedDefault(old.columns().get(column.source()));
        };
    return dropped && def.nullable() && !def.generated();
  }
}
