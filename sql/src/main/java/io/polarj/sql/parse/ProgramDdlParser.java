package io.polarj.sql.parse;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Token;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.parse.ast.AccountReference;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Parses CREATE, ALTER and DROP of stored programs, after their first word. Single use. */
final class ProgramDdlParser {
  private static final int MAX_NAME_LENGTH = 64;
  private static final List<String> DATA_ACCESS =
      List.of("CONTAINS SQL", "NO SQL", "READS SQL DATA", "MODIFIES SQL DATA");

  private final TokenCursor tokens;

  ProgramDdlParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /**
   * PROCEDURE, FUNCTION or TRIGGER if that word comes after {@code skip} tokens and any DEFINER
   * clause; otherwise null.
   */
  static String objectKind(TokenCursor tokens, int skip) {
    return Stream.of("PROCEDURE", "FUNCTION", "TRIGGER")
        .filter(objectWord(tokens, skip)::is)
        .findAny()
        .orElse(null);
  }

  /** The token that comes after {@code skip} tokens and any DEFINER clause. */
  static Token objectWord(TokenCursor tokens, int skip) {
    int start = tokens.mark();
    if (tokens.peek(skip).is("DEFINER")
        && tokens.peek(skip + 1).isOperator("=")
        && Stream.of("CREATE", "ALTER").anyMatch(tokens.peek(skip - 1)::is)) {
      tokens.rewind(start + skip);
      AccountParser.definer(tokens);
    }
    Token word = tokens.peek(tokens.mark() == start ? skip : 0);
    tokens.rewind(start);
    return word;
  }

  /**
   * The length of the CREATE or ALTER of a stored program with which the text starts, or 0 for
   * another statement. A malformed one takes the whole text, so that no part of its body runs.
   */
  static int length(String text, ParserOptions options) {
    try {
      TokenCursor tokens = new TokenCursor(text, options);
      Supplier<Statement.Command> production =
          new ProgramDdlParser(tokens).production(tokens.next().upper());
      if (production == null) {
        return 0;
      }
      var _ = production.get();
      return tokens.peek().start();
    } catch (SqlException | StackOverflowError e) {
      return text.length(); // the statement reports the error when it runs
    }
  }

  /** Returns null, and consumes nothing, for any other statement. */
  Supplier<Statement.Command> production(String first) {
    Supplier<Statement.Command> production =
        switch (first) {
          case "CREATE" -> this::create;
          case "ALTER" ->
              () ->
                  new ProgramDdl.AlterRoutine(
                      routineKind(), tokens.tableName(), characteristics(false));
          case "DROP" -> this::drop;
          default -> null;
        };
    return production != null && objectKind(tokens, 0) != null
        ? production
        : new EventParser(tokens).production(first);
  }

  private RoutineKind routineKind() {
    if (tokens.accept("FUNCTION")) {
      return RoutineKind.FUNCTION;
    }
    tokens.expect("PROCEDURE");
    return RoutineKind.PROCEDURE;
  }

  private ProgramDdl drop() {
    RoutineKind kind = tokens.accept("TRIGGER") ? null : routineKind();
    boolean ifExists = tokens.acceptAll("IF", "EXISTS");
    return kind == null
        ? new ProgramDdl.DropTrigger(tokens.tableName(), ifExists)
        : new ProgramDdl.DropRoutine(kind, tokens.tableName(), ifExists);
  }

  private ProgramDdl create() {
    AccountReference definer = AccountParser.definer(tokens);
    RoutineKind kind = tokens.accept("TRIGGER") ? null : routineKind();
    boolean ifNotExists = tokens.acceptAll("IF", "NOT", "EXISTS");
    TableName name = newName(tokens);
    return kind == null
        ? trigger(name, definer, ifNotExists)
        : routine(kind, name, definer, ifNotExists);
  }

  static TableName newName(TokenCursor tokens) {
    TableName name = tokens.tableName();
    if (name.name().isEmpty() || name.name().endsWith(" ")) {
      throw SqlError.SP_WRONG_NAME.with(name.name());
    }
    if (name.name().length() > MAX_NAME_LENGTH) {
      throw SqlError.TOO_LONG_IDENT.with(name.name());
    }
    return name;
  }

  private ProgramDdl routine(
      RoutineKind kind, TableName name, AccountReference definer, boolean ifNotExists) {
    if (tokens.peek().is("RETURNS")) {
      throw SqlError.NOT_SUPPORTED_YET.with("loadable functions");
    }
    BodyParser parser = new BodyParser(tokens, new ProgramScope(null, null), Collation.DEFAULT);
    int start = tokens.mark();
    List<Program.Parameter> parameters = parser.declarations().parameters(kind);
    String list = tokens.textFrom(start);
    start = tokens.mark();
    ProgramVariable result =
        kind == RoutineKind.FUNCTION ? parser.declarations().result(name.name()) : null;
    String returns = result == null ? null : tokens.textFrom(start + 1);
    Routine.Characteristics characteristics = characteristics(true);
    start = tokens.mark();
    if (result == null) {
      parser.procedure(parameters);
    } else {
      parser.function(parameters, result, name.toString());
    }
    return new ProgramDdl.CreateRoutine(
        kind,
        name,
        definer,
        ifNotExists,
        new Routine.Source(list.substring(1, list.length() - 1), returns, tokens.textFrom(start)),
        characteristics);
  }

  private Routine.Characteristics characteristics(boolean creating) {
    Boolean deterministic = null;
    String dataAccess = null;
    Boolean invoker = null;
    String comment = null;
    int start;
    do {
      start = tokens.mark();
      if (creating && tokens.accept("DETERMINISTIC")) {
        deterministic = true;
      } else if (creating && tokens.acceptAll("NOT", "DETERMINISTIC")) {
        deterministic = false;
      } else if (tokens.acceptAll("SQL", "SECURITY", "INVOKER")) {
        invoker = true;
      } else if (tokens.acceptAll("SQL", "SECURITY", "DEFINER")) {
        invoker = false;
      } else if (tokens.accept("COMMENT")) {
        comment = tokens.nameOrString();
      } else if (tokens.accept("LANGUAGE") && !tokens.accept("SQL")) {
        throw SqlError.NOT_SUPPORTED_YET.with("LANGUAGE " + tokens.name());
      }
      for (String access : DATA_ACCESS) {
        if (tokens.acceptAll(access.split(" "))) {
          dataAccess = access;
        }
      }
    } while (tokens.mark() > start);
    return new Routine.Characteristics(deterministic, dataAccess, invoker, comment);
  }

  private ProgramDdl trigger(TableName name, AccountReference definer, boolean ifNotExists) {
    Trigger.Point point = point();
    tokens.expect("ON");
    TableName table = tokens.tableName();
    List.of("FOR", "EACH", "ROW").forEach(tokens::expect);
    boolean follows = tokens.accept("FOLLOWS");
    ProgramDdl.Order order =
        follows || tokens.accept("PRECEDES")
            ? new ProgramDdl.Order(follows, tokens.nameOrString())
            : null;
    int start = tokens.mark();
    new BodyParser(tokens, new ProgramScope(point, null), Collation.DEFAULT).trigger();
    return new ProgramDdl.CreateTrigger(
        name, definer, ifNotExists, point, table, order, tokens.textFrom(start));
  }

  private Trigger.Point point() {
    for (Trigger.Point point : Trigger.Point.values()) {
      if (tokens.acceptAll(point.timing(), point.event())) {
        return point;
      }
    }
    throw tokens.syntaxError();
  }
}
