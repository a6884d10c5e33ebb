package io.polarj.sql.parse;

import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.Instruction;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Parses the parameters, result types and variables of stored programs. */
final class DeclarationParser {
  private static final String TYPE_PREFIX = "ALTER TABLE t ADD `variable` ";

  /** Words that can follow the first word of a type. */
  private static final Set<String> TYPE_WORDS =
      Set.of(
          "ASCII",
          "BINARY",
          "BYTE",
          "CHAR",
          "CHARACTER",
          "PRECISION",
          "SIGNED",
          "UNICODE",
          "UNSIGNED",
          "VARBINARY",
          "VARCHAR",
          "VARCHARACTER",
          "VARYING",
          "ZEROFILL");

  private final TokenCursor tokens;
  private final ProgramScope scope;
  private final Collation defaultCollation;

  DeclarationParser(TokenCursor tokens, ProgramScope scope, Collation defaultCollation) {
    this.tokens = tokens;
    this.scope = scope;
    this.defaultCollation = defaultCollation;
  }

  List<Program.Parameter> parameters(RoutineKind kind) {
    tokens.expectSymbol("(");
    List<Program.Parameter> parameters =
        tokens.peek().isOperator(")") ? List.of() : tokens.list(() -> parameter(kind));
    tokens.expectSymbol(")");
    return parameters;
  }

  private Program.Parameter parameter(RoutineKind kind) {
    boolean hasMode =
        kind == RoutineKind.PROCEDURE
            && Stream.of("IN", "OUT", "INOUT").anyMatch(tokens.peek()::is);
    Program.Mode mode = hasMode ? Program.Mode.valueOf(tokens.next().upper()) : Program.Mode.IN;
    return new Program.Parameter(mode, scope.declareVariable(name(), type()));
  }

  ProgramVariable result(String function) {
    tokens.expect("RETURNS");
    return scope.allocate(function + "()", type());
  }

  /** Declares the variables and returns their initialization. */
  List<Instruction> variables() {
    List<String> names = tokens.list(this::name);
    ColumnType type = type();
    Expression initial = tokens.accept("DEFAULT") ? ProgramExpressions.stored(tokens) : null;
    return names.stream()
        .<Instruction>map(
            name -> new Instruction.Assign(scope.declareVariable(name, type), initial))
        .toList();
  }

  private String name() {
    if (!tokens.peek().isName()) {
      throw tokens.syntaxError();
    }
    return tokens.name();
  }

  /** The type has the syntax of a column's type, so the DDL grammar parses it. */
  private ColumnType type() {
    int start = tokens.mark();
    skipType();
    GeneratedParser parser =
        new GeneratedParser(TYPE_PREFIX + tokens.textFrom(start), tokens.options());
    Statement.AlterTable alter = (Statement.AlterTable) parser.statement();
    tokens
        .outline()
        .add(
            new Outline.Nested(
                alter, parser.outline(), tokens.spanFrom(start), TYPE_PREFIX.length()));
    Statement.AlterAction.PutColumn column =
        (Statement.AlterAction.PutColumn) alter.actions().getFirst();
    ColumnType type = column.column().type();
    Collation collation = type.collation().current();
    if (!column.collationGiven() && MySqlTypes.isText(type.kind())) {
      collation =
          collation.isBin() ? defaultCollation.characterSet().binaryCollation() : defaultCollation;
    }
    return MySqlTypes.collated(type, collation).withCoercibility(Coercibility.IMPLICIT);
  }

  private void skipType() {
    tokens.name();
    while (true) {
      if (tokens.acceptSymbol("(")) {
        tokens.list(tokens::next);
        tokens.expectSymbol(")");
      } else if (tokens.acceptAll("CHARACTER", "SET")
          || tokens.accept("CHARSET")
          || tokens.accept("COLLATE")) {
        tokens.nameOrString();
      } else if (TYPE_WORDS.contains(tokens.peek().upper())) {
        tokens.next();
      } else {
        return;
      }
    }
  }
}
