package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Token;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.parse.ast.PartitionClause;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.SqlOption;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Takes the partition clause out of a CREATE TABLE or ALTER TABLE, so that the generated parser
 * reads the rest, and then adds it to that parser's result. The clause's keywords, such as VALUES,
 * mean something else everywhere else in DDL.
 *
 * @param rest the statement's other tokens
 * @param completion turns the statement of those tokens into the whole statement
 */
record PartitionSyntax(List<Token> rest, UnaryOperator<Statement> completion) {

  static PartitionSyntax of(Outline outline, List<Token> all, ParserOptions options) {
    int at = isTableDefinition(all) ? start(all) : -1;
    if (at < 0) {
      return new PartitionSyntax(all, UnaryOperator.identity());
    }
    TokenCursor tokens = new TokenCursor(outline, all, options);
    tokens.rewind(at);
    PartitionParser parser = new PartitionParser(tokens);
    UnaryOperator<Statement> completion;
    if (all.getFirst().is("CREATE")) {
      PartitionClause clause = parser.clause();
      SqlException misplaced = SqlError.syntax(outline.text(), all.get(at).start());
      completion = statement -> created(statement, clause, misplaced);
    } else if (tokens.peek().is("PARTITION") || tokens.acceptAll("REMOVE", "PARTITIONING")) {
      PartitionAction action =
          new PartitionAction.Repartition(all.get(at).is("PARTITION") ? parser.clause() : null);
      tokens.expectEnd();
      completion = statement -> with((Statement.AlterTable) statement, action);
    } else {
      SqlException combined = tokens.syntaxError();
      Function<Statement.AlterTable, Statement> command = command(tokens, parser);
      tokens.expectEnd();
      completion = statement -> command.apply(alone((Statement.AlterTable) statement, combined));
      at -= all.get(at - 1).isOperator(",") ? 1 : 0;
    }
    List<Token> rest = new ArrayList<>(all.subList(0, at));
    rest.addAll(all.subList(tokens.mark(), all.size()));
    return new PartitionSyntax(rest, completion);
  }

  private static boolean isTableDefinition(List<Token> all) {
    return all.size() > 3
        && (all.getFirst().is("CREATE") || all.getFirst().is("ALTER"))
        && all.get(all.get(1).is("TEMPORARY") ? 2 : 1).is("TABLE");
  }

  /** The position of the clause's first token, or -1. */
  private static int start(List<Token> all) {
    boolean alters = all.getFirst().is("ALTER");
    int depth = 0;
    for (int i = 3; i + 1 < all.size(); i++) {
      Token token = all.get(i);
      depth += token.isOperator("(") ? 1 : token.isOperator(")") ? -1 : 0;
      if (depth > 0 || all.get(i - 1).isOperator(".")) {
        continue;
      }
      if ((token.is("PARTITION") && all.get(i + 1).is("BY"))
          || (alters && token.is("REMOVE") && all.get(i + 1).is("PARTITIONING"))) {
        return i;
      }
      if (alters && token.is("PARTITION") && i > 3) {
        return i - 1;
      }
    }
    return -1;
  }

  private static Statement created(
      Statement statement, PartitionClause clause, SqlException misplaced) {
    if (statement instanceof Statement.CreateTable create) {
      return create.withPartitioning(clause);
    }
    throw misplaced;
  }

  /** A command on partitions allows no other clauses than ALGORITHM and LOCK. */
  private static Statement.AlterTable alone(Statement.AlterTable alter, SqlException combined) {
    if (!alter.actions().isEmpty()) {
      throw combined;
    }
    return alter;
  }

  private static Statement with(Statement.AlterTable alter, PartitionAction action) {
    List<Statement.AlterAction> actions = new ArrayList<>(alter.actions());
    actions.add(new Statement.AlterAction.Partitions(action));
    return new Statement.AlterTable(alter.table(), actions, alter.method());
  }

  private static Function<Statement.AlterTable, Statement> command(
      TokenCursor tokens, PartitionParser parser) {
    SqlException unknown = tokens.syntaxError();
    String verb = tokens.next().upper();
    tokens.expect("PARTITION");
    if (Set.of("ANALYZE", "CHECK", "OPTIMIZE", "REPAIR").contains(verb)) {
      CommandParser.skipBinlogOption(tokens);
      SessionCommand.Maintenance operation = SessionCommand.Maintenance.valueOf(verb);
      List<String> names = namesOrAll(tokens, parser);
      while (Stream.of("QUICK", "FAST", "MEDIUM", "EXTENDED", "CHANGED")
          .anyMatch(tokens.peek()::is)) {
        CommandParser.checkMode(tokens);
      }
      return alter ->
          new SessionCommand.Maintain(
              operation, List.of(alter.table()), new SessionCommand.Partitions(names));
    }
    tokens.acceptOption(SqlOption.NO_WRITE_TO_BINLOG, "NO_WRITE_TO_BINLOG", "LOCAL");
    PartitionAction action =
        switch (verb) {
          case "ADD" ->
              tokens.accept("PARTITIONS")
                  ? new PartitionAction.Add(List.of(), parser.number())
                  : new PartitionAction.Add(tokens.atEnd() ? List.of() : parser.definitions(), 0);
          case "DROP" -> new PartitionAction.Drop(tokens.list(parser::name));
          case "TRUNCATE" -> new PartitionAction.Truncate(namesOrAll(tokens, parser));
          case "REBUILD" -> rebuild(tokens, parser);
          case "COALESCE" -> new PartitionAction.Coalesce(parser.number());
          case "REORGANIZE" -> reorganize(tokens, parser);
          case "EXCHANGE" -> exchange(tokens, parser);
          case "DISCARD", "IMPORT" ->
              throw SqlError.NOT_SUPPORTED_YET.with("transportable tablespaces");
          default -> throw unknown;
        };
    return alter -> with(alter, action);
  }

  private static List<String> namesOrAll(TokenCursor tokens, PartitionParser parser) {
    return tokens.accept("ALL") ? List.of() : tokens.list(parser::name);
  }

  private static PartitionAction rebuild(TokenCursor tokens, PartitionParser parser) {
    List<String> names = namesOrAll(tokens, parser);
    SqlException unknown = tokens.syntaxError();
    Map<String, String> options = parser.options();
    if (!Set.of("ENGINE", "COLD_STORAGE").containsAll(options.keySet())) {
      throw unknown;
    }
    return new PartitionAction.RebuildLeaves(names, options);
  }

  private static PartitionAction reorganize(TokenCursor tokens, PartitionParser parser) {
    if (tokens.atEnd()) {
      return new PartitionAction.Reorganize(List.of(), List.of());
    }
    List<String> names = tokens.list(parser::name);
    tokens.expect("INTO");
    return new PartitionAction.Reorganize(names, parser.definitions());
  }

  private static PartitionAction exchange(TokenCursor tokens, PartitionParser parser) {
    String name = parser.name();
    tokens.expect("WITH");
    tokens.expect("TABLE");
    TableName other = tokens.tableName();
    boolean validates =
        tokens.acceptAll("WITH", "VALIDATION") || !tokens.acceptAll("WITHOUT", "VALIDATION");
    return new PartitionAction.Exchange(name, other, validates);
  }
}
