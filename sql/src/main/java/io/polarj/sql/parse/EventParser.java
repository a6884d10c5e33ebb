package io.polarj.sql.parse;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.parse.ast.AccountReference;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Parses CREATE, ALTER and DROP EVENT, after their first word. Single use. */
final class EventParser {
  private static final int MAX_COMMENT_LENGTH = 2048;
  private static final Set<String> UNITS =
      Set.of(
          """
          YEAR QUARTER MONTH WEEK DAY HOUR MINUTE SECOND YEAR_MONTH DAY_HOUR DAY_MINUTE DAY_SECOND
          HOUR_MINUTE HOUR_SECOND MINUTE_SECOND MICROSECOND DAY_MICROSECOND HOUR_MICROSECOND
          MINUTE_MICROSECOND SECOND_MICROSECOND\
          """
              .split("\\s"));
  private static final Set<String> AFTER_TIME =
      Set.of("ENDS", "ON", "RENAME", "ENABLE", "DISABLE", "COMMENT", "DO");

  private final TokenCursor tokens;

  EventParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /** Returns null, and consumes nothing, for any other statement. */
  Supplier<Statement.Command> production(String first) {
    Supplier<Statement.Command> production =
        switch (first) {
          case "CREATE" -> this::create;
          case "ALTER" -> this::alter;
          case "DROP" -> this::drop;
          default -> null;
        };
    return production != null && ProgramDdlParser.objectWord(tokens, 0).is("EVENT")
        ? production
        : null;
  }

  /** A stored program cannot contain a statement that gives an event its body. */
  static void requireNoBody(TokenCursor tokens) {
    if (!ProgramDdlParser.objectWord(tokens, 1).is("EVENT")
        || !(tokens.peek().is("CREATE") || tokens.peek().is("ALTER"))) {
      return;
    }
    int start = tokens.mark();
    while (!tokens.atEnd()) {
      if (tokens.next().is("DO")) {
        throw SqlError.EVENT_RECURSION_FORBIDDEN.with();
      }
    }
    tokens.rewind(start);
  }

  private ProgramDdl create() {
    AccountReference definer = AccountParser.definer(tokens);
    tokens.expect("EVENT");
    boolean ifNotExists = tokens.acceptAll("IF", "NOT", "EXISTS");
    TableName name = ProgramDdlParser.newName(tokens);
    tokens.expect("ON");
    tokens.expect("SCHEDULE");
    ProgramDdl.WrittenSchedule schedule = schedule();
    Event.Options options = new Event.Options(preserve(), status(), comment());
    tokens.expect("DO");
    return new ProgramDdl.CreateEvent(name, definer, ifNotExists, schedule, options, body());
  }

  private ProgramDdl alter() {
    AccountReference definer = AccountParser.definer(tokens);
    tokens.expect("EVENT");
    TableName name = tokens.tableName();
    int start = tokens.mark();
    ProgramDdl.WrittenSchedule schedule = tokens.acceptAll("ON", "SCHEDULE") ? schedule() : null;
    Boolean preserve = preserve();
    TableName newName = tokens.acceptAll("RENAME", "TO") ? ProgramDdlParser.newName(tokens) : null;
    Event.Options options = new Event.Options(preserve, status(), comment());
    String body = tokens.accept("DO") ? body() : null;
    if (tokens.mark() == start) {
      throw tokens.syntaxError();
    }
    return new ProgramDdl.AlterEvent(name, definer, schedule, newName, options, body);
  }

  private ProgramDdl drop() {
    tokens.expect("EVENT");
    boolean ifExists = tokens.acceptAll("IF", "EXISTS");
    return new ProgramDdl.DropEvent(tokens.tableName(), ifExists);
  }

  private ProgramDdl.WrittenSchedule schedule() {
    if (tokens.accept("AT")) {
      return new ProgramDdl.WrittenSchedule(null, null, time(), null);
    }
    tokens.expect("EVERY");
    Expression amount = expression(() -> isAmong(UNITS) && !tokens.peek(1).isOperator("("));
    if (!isAmong(UNITS)) {
      throw tokens.syntaxError();
    }
    String unit = tokens.next().upper();
    if (unit.endsWith("MICROSECOND")) {
      throw SqlError.NOT_SUPPORTED_YET.with("MICROSECOND");
    }
    return new ProgramDdl.WrittenSchedule(
        amount,
        unit,
        tokens.accept("STARTS") ? time() : null,
        tokens.accept("ENDS") ? time() : null);
  }

  private Expression time() {
    return expression(() -> isAmong(AFTER_TIME));
  }

  private Expression expression(BooleanSupplier atEnd) {
    return MySqlParser.parseValue(ProgramExpressions.text(tokens, atEnd), tokens.options());
  }

  private boolean isAmong(Set<String> words) {
    return tokens.peek().kind() == TokenKind.WORD && words.contains(tokens.peek().upper());
  }

  private Boolean preserve() {
    if (!tokens.acceptAll("ON", "COMPLETION")) {
      return null;
    }
    boolean preserve = !tokens.accept("NOT");
    tokens.expect("PRESERVE");
    return preserve;
  }

  private Event.Status status() {
    if (tokens.acceptAll("DISABLE", "ON", "REPLICA")
        || tokens.acceptAll("DISABLE", "ON", "SLAVE")) {
      return Event.Status.REPLICA_SIDE_DISABLED;
    }
    if (tokens.accept("DISABLE")) {
      return Event.Status.DISABLED;
    }
    return tokens.accept("ENABLE") ? Event.Status.ENABLED : null;
  }

  private String comment() {
    if (!tokens.accept("COMMENT")) {
      return null;
    }
    if (tokens.peek().kind() != TokenKind.STRING) {
      throw tokens.syntaxError();
    }
    String comment = tokens.nameOrString();
    if (comment.codePointCount(0, comment.length()) > MAX_COMMENT_LENGTH) {
      throw SqlError.WRONG_STRING_LENGTH.with(
          comment.substring(0, 64), "comment", MAX_COMMENT_LENGTH);
    }
    return comment;
  }

  private String body() {
    int start = tokens.mark();
    new BodyParser(tokens, new ProgramScope(null, null), Collation.DEFAULT).procedure(List.of());
    return tokens.textFrom(start);
  }
}
