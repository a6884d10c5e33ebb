package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.StatementKind;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.statistics.Histogram;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.SessionCommand.FlushOption;
import io.polarj.sql.parse.ast.SqlOption;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Parses the statements that are not in the generated grammar. They share little syntax, accept any
 * word as a name, and drivers send them often. Their expressions go through the generated parser.
 */
final class CommandParser {

  private static final Set<String> EXPLAIN_OPTIONS = Set.of("FORMAT", "EXTENDED", "PARTITIONS");

  private final TokenCursor tokens;

  private CommandParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /** Returns null if the statement belongs to the generated grammar. */
  static MySqlParser.Parsed parse(String sql, ParserOptions options) {
    if (StatementKind.of(sql, options.lexer()).planned()) {
      return null;
    }
    TokenCursor tokens = new TokenCursor(sql, options);
    CommandParser parser = new CommandParser(tokens);
    boolean resets = tokens.peek().is("RESET") && !tokens.peek(1).is("PERSIST");
    Supplier<Statement.Command> production =
        tokens.peek().kind() == TokenKind.WORD ? parser.production(tokens.next().upper()) : null;
    if (production == null) {
      return null;
    }
    int parameterCount = tokens.countParameters();
    Statement.Command command = resets ? parser.resetList(production.get()) : production.get();
    tokens.expectEnd();
    return new MySqlParser.Parsed(command, parameterCount, tokens.outline());
  }

  private Supplier<Statement.Command> production(String first) {
    Supplier<Statement.Command> account = new AccountParser(tokens).production(first);
    if (account != null) {
      return account;
    }
    Supplier<Statement.Command> binlog = new BinlogParser(tokens).production(first);
    if (binlog != null) {
      return binlog;
    }
    Supplier<Statement.Command> replica = new ReplicaParser(tokens).production(first);
    if (replica != null) {
      return replica;
    }
    Supplier<Statement.Command> view = new ViewParser(tokens).production(first);
    if (view != null) {
      return view;
    }
    Supplier<Statement.Command> program = new ProgramDdlParser(tokens).production(first);
    if (program != null) {
      return program;
    }
    if (first.equals("RESET") && tokens.accept("PERSIST")) {
      return this::resetPersist;
    }
    return switch (first) {
      case "CALL" -> () -> CallParser.parse(tokens);
      case "SIGNAL", "RESIGNAL" -> () -> ConditionParser.signal(tokens, first.equals("RESIGNAL"));
      case "GET" -> () -> ConditionParser.getDiagnostics(tokens);
      case "BEGIN" -> () -> TransactionParser.begin(tokens);
      case "START" -> () -> TransactionParser.start(tokens);
      case "COMMIT", "ROLLBACK" -> () -> TransactionParser.complete(tokens, first.equals("COMMIT"));
      case "SAVEPOINT" -> () -> new SessionCommand.SetSavepoint(tokens.name());
      case "RELEASE" -> () -> TransactionParser.release(tokens);
      case "XA" -> () -> TransactionParser.xa(tokens);
      case "SET" -> new SetParser(tokens)::parse;
      case "SHOW" -> () -> ShowParser.show(tokens);
      case "DESCRIBE", "DESC", "EXPLAIN" ->
          explainsStatement() ? null : () -> ShowParser.describe(tokens);
      case "USE" -> () -> new SessionCommand.Use(tokens.name());
      case "KILL" -> this::kill;
      case "DO" -> () -> new SessionCommand.Do(tokens.list(tokens::expression));
      case "LOCK", "UNLOCK" -> () -> lock(first);
      case "FLUSH" -> this::flush;
      case "ANALYZE", "CHECK", "OPTIMIZE", "REPAIR" ->
          () -> maintain(SessionCommand.Maintenance.valueOf(first));
      case "PREPARE" -> this::prepare;
      case "EXECUTE" -> this::execute;
      case "DEALLOCATE", "DROP" ->
          tokens.accept("PREPARE") ? () -> new NamedCommand.Deallocate(statementName()) : null;
      case "LOAD" -> new LoadDataParser(tokens)::parse;
      case "STANDBY" -> this::standby;
      case "CHECKSUM" -> this::checksum;
      case "FLASHBACK" -> this::flashback;
      case "INSTALL", "UNINSTALL" -> () -> component(first);
      case "HANDLER", "RESET", "SHUTDOWN", "HELP" -> throw SqlError.NOT_SUPPORTED_YET.with(first);
      default -> null;
    };
  }

  private Statement.Command component(String verb) {
    if (!tokens.accept("COMPONENT")
        || !tokens.list(tokens::quotedString).stream()
            .allMatch("file://component_query_attributes"::equals)) {
      throw SqlError.NOT_SUPPORTED_YET.with(verb);
    }
    return new SessionCommand.BuiltInComponent(verb.equals("INSTALL"));
  }

  /** Before a table name, EXPLAIN is a synonym for SHOW COLUMNS. */
  private boolean explainsStatement() {
    return !tokens.peek().is("TABLE")
        && (!tokens.peek().isName()
            || (EXPLAIN_OPTIONS.contains(tokens.peek().upper())
                && tokens.peek(1).kind() != TokenKind.END));
  }

  private Statement.Command resetList(Statement.Command first) {
    List<Statement.Command> resets = new ArrayList<>(List.of(first));
    while (tokens.acceptSymbol(",")) {
      resets.add(production("RESET").get());
    }
    return resets.size() == 1 ? first : new SessionCommand.ResetList(resets);
  }

  private SessionCommand resetPersist() {
    boolean ifExists = tokens.acceptAll("IF", "EXISTS");
    return new SessionCommand.ResetPersist(
        ifExists || !tokens.atEnd() ? tokens.name() : null, ifExists);
  }

  private SessionCommand kill() {
    boolean connection = tokens.accept("CONNECTION") || !tokens.accept("QUERY");
    return new SessionCommand.Kill(tokens.expression(), connection);
  }

  private SessionCommand lock(String verb) {
    if (tokens.peek().is("INSTANCE") || tokens.peek().is("BINLOG")) {
      throw SqlError.NOT_SUPPORTED_YET.with(verb + " " + tokens.peek().upper());
    }
    expectTables();
    return verb.equals("LOCK")
        ? new SessionCommand.LockTables(tokens.list(this::tableLock))
        : new SessionCommand.UnlockTables();
  }

  /** {@code name [[AS] alias] {READ [LOCAL] | [LOW_PRIORITY] WRITE}} */
  private SessionCommand.TableLock tableLock() {
    TableName table = tokens.tableName();
    if (tokens.accept("AS") || tokens.peek().isName()) {
      tokens.name();
    }
    boolean read = tokens.accept("READ");
    if (read) {
      tokens.accept("LOCAL"); // As in InnoDB, READ LOCAL means READ.
    } else {
      tokens.acceptOption(SqlOption.PRIORITY, "LOW_PRIORITY");
      tokens.expect("WRITE");
    }
    return new SessionCommand.TableLock(table, !read);
  }

  private SessionCommand flush() {
    skipBinlogOption(tokens);
    if (!tokens.accept("TABLES") && !tokens.accept("TABLE")) {
      return new SessionCommand.Flush(Set.copyOf(tokens.list(this::flushOption)), List.of(), false);
    }
    boolean named = !tokens.atEnd() && !tokens.peek().is("WITH");
    List<TableName> tables = named ? tokens.list(tokens::tableName) : List.of();
    if (named && tokens.acceptAll("FOR", "EXPORT")) {
      throw SqlError.NOT_SUPPORTED_YET.with("FLUSH TABLES FOR EXPORT");
    }
    return new SessionCommand.Flush(
        Set.of(FlushOption.TABLES), tables, tokens.acceptAll("WITH", "READ", "LOCK"));
  }

  private FlushOption flushOption() {
    for (FlushOption option : FlushOption.values()) {
      if (option != FlushOption.TABLES
          && tokens.acceptAll(option.name().replace("_LOGS", " LOGS").split(" "))) {
        return option;
      }
    }
    throw tokens.syntaxError();
  }

  private SessionCommand maintain(SessionCommand.Maintenance operation) {
    skipBinlogOption(tokens);
    expectTables();
    List<TableName> tables = tokens.list(tokens::tableName);
    boolean checks =
        operation == SessionCommand.Maintenance.CHECK
            || operation == SessionCommand.Maintenance.REPAIR;
    while (checks && !tokens.atEnd()) {
      checkMode(tokens);
    }
    return new SessionCommand.Maintain(
        operation,
        tables,
        null,
        operation == SessionCommand.Maintenance.ANALYZE && !tokens.atEnd() ? histograms() : null);
  }

  private SessionCommand.Histograms histograms() {
    boolean drops = tokens.accept("DROP");
    if (!drops) {
      tokens.expect("UPDATE");
    }
    tokens.expect("HISTOGRAM");
    tokens.expect("ON");
    List<String> columns = tokens.list(tokens::name);
    if (drops) {
      return new SessionCommand.Histograms(columns, 0);
    }
    long buckets = Histogram.DEFAULT_BUCKETS;
    if (tokens.accept("WITH")) {
      buckets = tokens.number();
      tokens.expect("BUCKETS");
    }
    if (buckets < 1 || buckets > Histogram.MAX_BUCKETS) {
      throw SqlError.DATA_OUT_OF_RANGE.with("Number of buckets", "ANALYZE TABLE");
    }
    if (tokens.acceptAll("AUTO", "UPDATE") || tokens.acceptAll("USING", "DATA")) {
      throw SqlError.NOT_SUPPORTED_YET.with("a histogram with AUTO UPDATE or USING DATA");
    }
    tokens.acceptAll("MANUAL", "UPDATE");
    return new SessionCommand.Histograms(columns, (int) buckets);
  }

  private SessionCommand flashback() {
    expectTables();
    List<TableName> tables = tokens.list(tokens::tableName);
    tokens.expect("TO");
    tokens.expect("TIMESTAMP");
    return new SessionCommand.Flashback(tables, tokens.expression());
  }

  private SessionCommand checksum() {
    expectTables();
    List<TableName> tables = tokens.list(tokens::tableName);
    return new SessionCommand.Checksum(
        tables, !tokens.accept("EXTENDED") && tokens.accept("QUICK"));
  }

  /** An option of CHECK or REPAIR, such as QUICK. */
  static void checkMode(TokenCursor tokens) {
    int mark = tokens.mark();
    String mode = tokens.acceptAll("FOR", "UPGRADE") ? "FOR UPGRADE" : tokens.name();
    tokens.outline().add(SqlOption.CHECK_MODE, mode, tokens.spanFrom(mark));
  }

  /** FLUSH and table maintenance are never logged, so the option always holds. */
  static void skipBinlogOption(TokenCursor tokens) {
    if (!tokens.accept("NO_WRITE_TO_BINLOG")) {
      tokens.accept("LOCAL");
    }
  }

  private void expectTables() {
    if (!tokens.accept("TABLES")) {
      tokens.expect("TABLE");
    }
  }

  private NamedCommand prepare() {
    String name = statementName();
    tokens.expect("FROM");
    boolean variable = tokens.peek().kind() == TokenKind.USER_VARIABLE;
    return new NamedCommand.Prepare(
        name, variable ? userVariable() : tokens.quotedString(), variable);
  }

  private NamedCommand execute() {
    return new NamedCommand.Execute(
        statementName(), tokens.accept("USING") ? tokens.list(this::userVariable) : List.of());
  }

  private String statementName() {
    return tokens.name().toLowerCase(Locale.ROOT);
  }

  private String userVariable() {
    if (tokens.peek().kind() != TokenKind.USER_VARIABLE) {
      throw tokens.syntaxError();
    }
    return tokens.next().text();
  }

  private SessionCommand standby() {
    return new SessionCommand.Standby(
        tokens.name(), tokens.atEnd() ? List.of() : tokens.list(tokens::nameOrString));
  }
}
