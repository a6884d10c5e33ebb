package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.AccountReference;
import io.polarj.sql.parse.ast.SqlOption;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.parse.ast.ViewCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;

/** Parses CREATE, ALTER and DROP VIEW. */
final class ViewParser {
  private final TokenCursor tokens;

  ViewParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /** Returns null, without reading a token, if the statement is not about a view. */
  Supplier<Statement.Command> production(String first) {
    return switch (first) {
      case "CREATE" ->
          definesView()
              ? () ->
                  define(
                      tokens.acceptAll("OR", "REPLACE")
                          ? ViewCommand.Mode.REPLACE
                          : ViewCommand.Mode.CREATE)
              : null;
      case "ALTER" -> definesView() ? () -> define(ViewCommand.Mode.ALTER) : null;
      case "DROP" -> tokens.accept("VIEW") ? this::drop : null;
      default -> null;
    };
  }

  /** Looks past DEFINER, which routines and triggers have too. */
  private boolean definesView() {
    int ahead = 0;
    if (tokens.peek().is("DEFINER")) {
      ahead = 3;
      while (tokens.peek(ahead).kind() != TokenKind.WORD
          && tokens.peek(ahead).kind() != TokenKind.END) {
        ahead++;
      }
    }
    return Stream.of("OR", "ALGORITHM", "SQL", "VIEW").anyMatch(tokens.peek(ahead)::is);
  }

  private ViewCommand define(ViewCommand.Mode mode) {
    ViewDefinition.Algorithm algorithm = null;
    if (tokens.accept("ALGORITHM")) {
      tokens.expectSymbol("=");
      algorithm = oneOf(ViewDefinition.Algorithm.values());
    }
    AccountReference definer = tokens.peek().is("DEFINER") ? AccountParser.definer(tokens) : null;
    ViewDefinition.Security security =
        tokens.acceptAll("SQL", "SECURITY") ? oneOf(ViewDefinition.Security.values()) : null;
    tokens.expect("VIEW");
    TableName name = tokens.tableName();
    List<String> columns = List.of();
    if (tokens.acceptSymbol("(")) {
      columns = tokens.list(tokens::name);
      tokens.expectSymbol(")");
    }
    tokens.expect("AS");
    return new ViewCommand.Define(
        mode, algorithm, definer, security, name, columns, query(), checkOption());
  }

  private <T extends Enum<T>> T oneOf(T[] choices) {
    return Stream.of(choices)
        .filter(choice -> tokens.accept(choice.name()))
        .findFirst()
        .orElseThrow(tokens::syntaxError);
  }

  private SqlNode query() {
    if (!Set.of("SELECT", "WITH", "VALUES", "TABLE", "(").contains(tokens.peek().upper())) {
      throw tokens.syntaxError();
    }
    List<Token> body = new ArrayList<>();
    while (!tokens.atEnd()
        && !(tokens.peek().is("WITH")
            && (tokens.peek(1).is("CHECK") || tokens.peek(2).is("CHECK")))) {
      Token token = tokens.next();
      if (token.is("INTO")) {
        throw SqlError.VIEW_SELECT_CLAUSE.with("INTO");
      }
      if (token.kind() == TokenKind.USER_VARIABLE || token.kind() == TokenKind.SYSTEM_VARIABLE) {
        throw SqlError.VIEW_SELECT_VARIABLE.with();
      }
      body.add(token);
    }
    if (tokens.parseConsumed(body) instanceof Statement.Query query) {
      return query.node();
    }
    throw tokens.syntaxError();
  }

  private ViewDefinition.CheckOption checkOption() {
    if (!tokens.accept("WITH")) {
      return ViewDefinition.CheckOption.NONE;
    }
    boolean local = !tokens.accept("CASCADED") && tokens.accept("LOCAL");
    tokens.expect("CHECK");
    tokens.expect("OPTION");
    return local ? ViewDefinition.CheckOption.LOCAL : ViewDefinition.CheckOption.CASCADED;
  }

  private ViewCommand drop() {
    boolean ifExists = tokens.acceptAll("IF", "EXISTS");
    List<TableName> names = tokens.list(tokens::tableName);
    if (!tokens.accept("RESTRICT")) {
      tokens.acceptOption(SqlOption.DROP_CASCADE, "CASCADE");
    }
    return new ViewCommand.Drop(names, ifExists);
  }
}
