package io.polarj.sql.parse;

import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.parse.ast.ReplicaCommand.Option;
import io.polarj.sql.parse.ast.SqlOption;
import io.polarj.sql.parse.ast.Statement;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the statements that control replication from a source, after their first word. */
final class ReplicaParser {
  private static final Pattern PREFIX = Pattern.compile("^(SOURCE|MASTER)_");

  /** Options of MySQL, with the one value that describes PolarJ's behavior. */
  private static final Map<String, String> FIXED_OPTIONS =
      Map.of(
          "DELAY",
          "0",
          "GET_SOURCE_PUBLIC_KEY",
          "1",
          "GET_MASTER_PUBLIC_KEY",
          "1",
          "REQUIRE_ROW_FORMAT",
          "1",
          "BIND",
          "",
          "SSL_CERT",
          "",
          "SSL_KEY",
          "");

  private final TokenCursor tokens;

  ReplicaParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /** Returns null, and consumes nothing, for any other statement. */
  Supplier<Statement.Command> production(String first) {
    return switch (first) {
      case "CHANGE" -> this::change;
      case "MIGRATION" -> this::migration;
      case "START" -> acceptReplica() ? this::start : null;
      case "STOP" -> acceptReplica() ? this::stop : null;
      case "RESET" ->
          acceptReplica() ? () -> onChannel(new ReplicaCommand.Reset(tokens.accept("ALL"))) : null;
      case "SET" -> acceptGtidPurged() ? this::setApplied : null;
      default -> null;
    };
  }

  private boolean acceptReplica() {
    return tokens.accept("REPLICA") || tokens.accept("SLAVE");
  }

  private boolean acceptGtidPurged() {
    if (tokens.peek().kind() == TokenKind.SYSTEM_VARIABLE
        && tokens.peek().text().equalsIgnoreCase("global.gtid_purged")) {
      tokens.next();
      return true;
    }
    return tokens.acceptAll("GLOBAL", "GTID_PURGED");
  }

  private ReplicaCommand setApplied() {
    tokens.expectSymbol("=");
    StringBuilder text = new StringBuilder(tokens.quotedString());
    while (tokens.peek().kind() == TokenKind.STRING) {
      text.append(tokens.quotedString());
    }
    return new ReplicaCommand.SetApplied(text.toString());
  }

  private ReplicaCommand change() {
    if (tokens.acceptAll("REPLICATION", "FILTER")) {
      return onChannel(tokens.list(this::filter).getLast());
    }
    if (!tokens.acceptAll("REPLICATION", "SOURCE")) {
      tokens.expect("MASTER");
    }
    tokens.expect("TO");
    Map<Option, String> options = new EnumMap<>(Option.class);
    do {
      option(options);
    } while (tokens.acceptSymbol(","));
    return onChannel(new ReplicaCommand.ChangeSource(options));
  }

  private void option(Map<Option, String> options) {
    String written = tokens.name().toUpperCase(Locale.ROOT);
    Matcher prefix = PREFIX.matcher(written);
    String name = prefix.replaceFirst("");
    tokens.expectSymbol("=");
    for (Option option : Option.values()) {
      if (option.name().equals(name) && !name.equals(written)) {
        options.put(option, option.numeric() ? number(option) : tokens.quotedString());
        return;
      }
    }
    String value =
        tokens.peek().kind() == TokenKind.STRING ? tokens.quotedString() : tokens.next().text();
    if (!value.equals(FIXED_OPTIONS.get(name))) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          FIXED_OPTIONS.containsKey(name) ? written + " = " + value : written);
    }
  }

  private String number(Option option) {
    return option == Option.HEARTBEAT_PERIOD && tokens.peek().kind() == TokenKind.DECIMAL
        ? tokens.next().text()
        : String.valueOf(tokens.number());
  }

  private ReplicaCommand filter() {
    if (!tokens.accept("REPLICATE_DO_DB")) {
      throw SqlError.NOT_SUPPORTED_YET.with("replication filters other than REPLICATE_DO_DB");
    }
    tokens.expectSymbol("=");
    tokens.expectSymbol("(");
    List<String> databases = tokens.peek().isOperator(")") ? List.of() : tokens.list(tokens::name);
    tokens.expectSymbol(")");
    return new ReplicaCommand.ChangeFilter(databases);
  }

  private ReplicaCommand start() {
    threads();
    return onChannel(tokens.accept("UNTIL") ? until() : ReplicaCommand.Start.UNLIMITED);
  }

  private ReplicaCommand.Start until() {
    if (tokens.accept("SQL_AFTER_GTIDS")) {
      tokens.expectSymbol("=");
      return new ReplicaCommand.Start(null, 0, tokens.quotedString());
    }
    if (!PREFIX.matcher(tokens.peek().text().toUpperCase(Locale.ROOT)).find()) {
      throw SqlError.NOT_SUPPORTED_YET.with("UNTIL " + tokens.peek().text());
    }
    Map<Option, String> options = new EnumMap<>(Option.class);
    do {
      option(options);
    } while (tokens.acceptSymbol(","));
    if (!options.keySet().equals(Set.of(Option.LOG_FILE, Option.LOG_POS))) {
      throw ReplicationError.BAD_REPLICA_UNTIL_COND.with();
    }
    return new ReplicaCommand.Start(
        options.get(Option.LOG_FILE), Long.parseLong(options.get(Option.LOG_POS)), null);
  }

  private ReplicaCommand stop() {
    threads();
    return onChannel(new ReplicaCommand.Stop());
  }

  /** Without a relay log, the receiver and the applier can only run together. */
  private void threads() {
    int mark = tokens.mark();
    Set<String> named = new HashSet<>();
    while (tokens.accept("IO_THREAD") || tokens.accept("SQL_THREAD")) {
      named.add(tokens.peek(-1).upper());
      tokens.acceptSymbol(",");
    }
    if (named.size() == 1) {
      tokens.outline().add(SqlOption.REPLICA_THREAD, "", tokens.spanFrom(mark));
    }
  }

  private ReplicaCommand onChannel(ReplicaCommand command) {
    if (tokens.acceptAll("FOR", "CHANNEL") && !tokens.quotedString().isEmpty()) {
      throw SqlError.NOT_SUPPORTED_YET.with("named replication channels");
    }
    return command;
  }

  private ReplicaCommand migration() {
    if (tokens.accept("ATTACH")) {
      return new ReplicaCommand.AttachToMigration();
    }
    if (tokens.accept("CHECK")) {
      return new ReplicaCommand.CheckSource();
    }
    if (tokens.acceptAll("CHANGES", "UNTIL")) {
      return new ReplicaCommand.ShowChanges(until());
    }
    if (tokens.accept("STATUS")) {
      return new ReplicaCommand.ShowMigration();
    }
    tokens.expect("SET");
    String phase = tokens.quotedString();
    tokens.expectSymbol(",");
    return new ReplicaCommand.SetMigration(phase, tokens.quotedString());
  }
}
