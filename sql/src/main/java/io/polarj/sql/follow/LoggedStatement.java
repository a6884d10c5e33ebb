package io.polarj.sql.follow;

import io.polarj.sql.charset.ConnectionCharsets;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.follow.event.QueryEvent;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SqlModes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The tokens of a statement in the binlog. They are examined without the parser, because a
 * statement about a database that is not followed need not be one that PolarJ knows. Immutable.
 */
final class LoggedStatement {
  /** The kinds of object that belong to a database. */
  private static final Set<String> SCHEMA_OBJECTS =
      Set.of(
          "DATABASE",
          "SCHEMA",
          "TABLE",
          "TABLES",
          "VIEW",
          "INDEX",
          "TRIGGER",
          "PROCEDURE",
          "FUNCTION",
          "EVENT",
          "SEQUENCE",
          "PACKAGE");

  private static final Set<String> SERVER_OBJECTS =
      Set.of("USER", "ROLE", "TABLESPACE", "SERVER", "INSTANCE", "REFERENCE", "LOGFILE");

  /** A name in the text: tokens {@code from} to {@code to}, inclusive. */
  record Name(String schema, int from, int to) {}

  private final String sql;
  private final String schema;
  private final List<Token> tokens;
  private final int objectAt;

  LoggedStatement(QueryEvent event) {
    SqlModes modes = new SqlModes(event.sqlMode());
    sql = event.sql();
    schema = event.schema();
    tokens =
        Lexer.tokens(
                sql,
                new LexerOptions(
                    modes.has(SqlMode.ANSI_QUOTES),
                    modes.has(SqlMode.NO_BACKSLASH_ESCAPES),
                    ConnectionCharsets.UTF8))
            .stream()
            .filter(token -> token.kind() != TokenKind.END)
            .toList();
    objectAt =
        IntStream.range(1, tokens.size())
            .filter(i ->
                !isSymbol(i - 1, "=")
                    && (SCHEMA_OBJECTS.contains(word(i)) || SERVER_OBJECTS.contains(word(i))))
            .findFirst()
            .orElse(0);
  }

  String sql() {
    return sql;
  }

  /** The current database, or empty. */
  String schema() {
    return schema;
  }

  List<Token> tokens() {
    return tokens;
  }

  /** The unquoted word at the index in upper case, or empty. */
  String word(int index) {
    return index >= 0 && index < tokens.size() && tokens.get(index).kind() == TokenKind.WORD
        ? tokens.get(index).upper()
        : "";
  }

  boolean isSymbol(int index, String symbol) {
    return index >= 0 && index < tokens.size() && tokens.get(index).isOperator(symbol);
  }

  String verb() {
    return word(0);
  }

  /** The text from a token on. */
  String textFrom(int index) {
    return index < tokens.size()
        ? sql.substring(tokens.get(index).start(), tokens.getLast().end())
        : "";
  }

  String text(Name name) {
    return sql.substring(tokens.get(name.from()).start(), tokens.get(name.to()).end());
  }

  /** The word that names the kind of object, such as TABLE, or empty. */
  String object() {
    return verb().equals("TRUNCATE") ? "TABLE" : objectAt == 0 ? "" : word(objectAt);
  }

  boolean isDdl() {
    return Set.of("CREATE", "ALTER", "DROP", "RENAME", "TRUNCATE").contains(verb());
  }

  boolean changesAccounts() {
    return Set.of("GRANT", "REVOKE").contains(verb())
        || (verb().equals("SET") && Set.of("PASSWORD", "DEFAULT").contains(word(1)))
        || (isDdl() && Set.of("USER", "ROLE").contains(object()));
  }

  /** Whether it changes neither data nor definitions. Row events never name temporary tables. */
  boolean isWithoutEffect() {
    return Set.of("FLUSH", "ANALYZE", "OPTIMIZE", "REPAIR").contains(verb())
        || tokens.isEmpty()
        || (isDdl() && (word(objectAt - 1).equals("TEMPORARY") || object().equals("INSTANCE")));
  }

  /** The objects in databases that a DDL statement creates, changes or drops. */
  List<Name> targets() {
    if (!SCHEMA_OBJECTS.contains(object())) {
      return List.of();
    }
    int first = verb().equals("TRUNCATE") ? (word(1).equals("TABLE") ? 2 : 1) : objectAt + 1;
    if (word(first).equals("IF")) {
      first += word(first + 1).equals("NOT") ? 3 : 2;
    }
    if (Set.of("DATABASE", "SCHEMA").contains(object())) {
      boolean unnamed =
          verb().equals("ALTER")
              && Set.of("DEFAULT", "CHARACTER", "CHARSET", "COLLATE", "READ", "ENCRYPTION")
                  .contains(word(first));
      return List.of(new Name(unnamed ? schema : token(first).text(), first, first));
    }
    while (object().equals("INDEX") && first < tokens.size() && !word(first - 1).equals("ON")) {
      first++;
    }
    List<Name> names = new ArrayList<>(List.of(name(first)));
    if (verb().equals("ALTER")) {
      IntStream.range(first, tokens.size())
          .filter(this::beginsOtherTable)
          .forEach(i -> names.add(name(i)));
    } else if (!verb().equals("CREATE") && !object().equals("INDEX")) {
      IntStream.range(first, tokens.size())
          .filter(i -> isSymbol(i - 1, ",") || word(i - 1).equals("TO"))
          .forEach(i -> names.add(name(i)));
    }
    return names;
  }

  /** In ALTER: the name after RENAME [TO | AS], or after EXCHANGE PARTITION p WITH TABLE. */
  private boolean beginsOtherTable(int i) {
    if (word(i - 1).equals("RENAME")) {
      return !Set.of("TO", "AS", "COLUMN", "INDEX", "KEY").contains(word(i));
    }
    return Set.of("RENAME TO", "RENAME AS", "WITH TABLE").contains(word(i - 2) + " " + word(i - 1));
  }

  private Name name(int at) {
    return isSymbol(at + 1, ".") && at + 2 < tokens.size()
        ? new Name(token(at).text(), at, at + 2)
        : new Name(schema, at, at);
  }

  private Token token(int index) {
    if (index >= tokens.size()) {
      throw SqlError.syntax(sql, sql.length());
    }
    return tokens.get(index);
  }
}
