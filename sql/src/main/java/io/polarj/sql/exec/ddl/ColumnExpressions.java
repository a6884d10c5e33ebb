package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.Generation;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.catalog.text.CanonicalText;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.ast.CastType;
import io.polarj.sql.session.Session;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;

/** MySQL's rules for generated columns, expression defaults and functional key parts. */
record ColumnExpressions(TableDef table, Session session) {
  /**
   * The place of an expression, with its errors. Each error takes the name of the column or index.
   */
  enum Use {
    GENERATED(
        "generated column function",
        SqlError.GENERATED_DISALLOWED,
        SqlError.GENERATED_AUTO_INCREMENT),
    DEFAULT(
        "default value expression", SqlError.DEFAULT_DISALLOWED, SqlError.DEFAULT_AUTO_INCREMENT),
    KEY_PART(
        "functional index", SqlError.FUNCTIONAL_DISALLOWED, SqlError.FUNCTIONAL_AUTO_INCREMENT);

    private final String clause;
    private final SqlError disallowed;
    private final SqlError autoIncrement;

    Use(String clause, SqlError disallowed, SqlError autoIncrement) {
      this.clause = clause;
      this.disallowed = disallowed;
      this.autoIncrement = autoIncrement;
    }
  }

  /** The generation expression or the expression default, or null. */
  private static String expressionOf(ColumnDef column) {
    return column.generated()
        ? column.generation().sql()
        : column.hasExpressionDefault() ? column.defaultSql() : null;
  }

  /**
   * Expressions are evaluated in column order, so each may read only the computed columns before
   * it.
   */
  void validate() {
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDef column = table.columns().get(i);
      if (expressionOf(column) == null) {
        continue;
      }
      if (column.generated() && column.defaultSql() != null) {
        throw SqlError.WRONG_USAGE.with("DEFAULT", "generated column");
      }
      for (int read :
          RelOptUtil.InputFinder.bits(
              checked(
                  expressionOf(column),
                  column.generated() ? Use.GENERATED : Use.DEFAULT,
                  column.name()))) {
        if (read >= i && expressionOf(table.columns().get(read)) != null) {
          throw (column.generated() ? SqlError.GENERATED_NON_PRIOR : SqlError.DEFAULT_NON_PRIOR)
              .with(column.name());
        }
      }
    }
  }

  RexNode checked(String sql, Use use, String owner) {
    for (Token token : Lexer.tokens(sql, LexerOptions.DEFAULT)) {
      if (token.is("SELECT") || token.is("VALUES") || token.is("MATCH")) {
        throw use.disallowed.with(owner);
      }
      if (use != Use.DEFAULT
          && (token.kind() == TokenKind.USER_VARIABLE
              || token.kind() == TokenKind.SYSTEM_VARIABLE)) {
        throw SqlError.EXPRESSION_USES_VARIABLES.with(owner);
      }
    }
    if (use != Use.KEY_PART && TableExpressions.elementType(sql) != null) {
      throw CastType.misplacedArray();
    }
    RexNode expression = bind(sql, use);
    if (use != Use.DEFAULT) {
      requireDeterministic(expression, use, owner);
    }
    if (RelOptUtil.InputFinder.bits(expression).toList().contains(table.autoIncrementColumn())) {
      throw use.autoIncrement.with(owner);
    }
    return expression;
  }

  private RexNode bind(String sql, Use use) {
    try {
      return TableExpressions.bind(sql, table, BindInputs.of(session));
    } catch (SqlException e) {
      throw e.error() == SqlError.BAD_FIELD
          ? new SqlException(
              e.error(), e.getMessage().replace("in 'field list'", "in '" + use.clause + "'"), e)
          : e;
    }
  }

  private static void requireDeterministic(RexNode node, Use use, String owner) {
    if (node instanceof RexCall call) {
      if (!call.getOperator().isDeterministic()) {
        throw (use == Use.GENERATED ? SqlError.GENERATED_DISALLOWED_FUNCTION : use.disallowed)
            .with(owner, call.getOperator().getName().toLowerCase(Locale.ROOT));
      }
      call.getOperands().forEach(operand -> requireDeterministic(operand, use, owner));
    }
  }

  ColumnDef canonical(ColumnDef column) {
    if (column.generated()) {
      return column.withGeneration(
          new Generation(canonical(column.generation().sql()), column.generation().kind()));
    }
    return column.hasExpressionDefault()
        ? column.withDefault(canonical(column.defaultSql()))
        : column;
  }

  String canonical(String sql) {
    return CanonicalText.of(sql, table, session);
  }

  /** The columns that a column's expression reads directly. */
  List<ColumnDef> inputs(ColumnDef column) {
    return expressionOf(column) == null
        ? List.of()
        : RelOptUtil.InputFinder.bits(
                TableExpressions.bind(expressionOf(column), table, BindInputs.of(session)))
            .toList()
            .stream()
            .map(table.columns()::get)
            .toList();
  }

  /** A referential action may change neither a generated column nor an input of a stored one. */
  void validateForeignKey(ForeignKey key) {
    boolean updates = key.setsNull() || key.onUpdate().changesChildren();
    for (int ordinal : table.ordinals(key.columns())) {
      ColumnDef column = table.columns().get(ordinal);
      if (column.virtual()) {
        throw SqlError.FK_VIRTUAL_COLUMN.with(key.name(), column.name());
      }
      if (updates && column.generated()) {
        throw SqlError.FK_ACTION_ON_GENERATED_COLUMN.with(
            key.onUpdate().changesChildren()
                ? "ON UPDATE " + key.onUpdate().name().replace('_', ' ')
                : "ON DELETE SET NULL");
      }
      if (updates
          && table.columns().stream()
              .anyMatch(other ->
                  other.generated() && !other.virtual() && inputs(other).contains(column))) {
        throw SqlError.CANNOT_ADD_FOREIGN.with();
      }
    }
  }
}
