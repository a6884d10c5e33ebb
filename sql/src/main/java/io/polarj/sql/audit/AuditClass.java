package io.polarj.sql.audit;

import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.ViewCommand;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The classes of events that {@code audit.log} selects. Each statement is in exactly one. */
@NullMarked
public enum AuditClass {
  LOGIN,
  ACCOUNT,
  DDL,
  /** Every other statement and protocol command. */
  QUERY;

  private final String label = name().toLowerCase(Locale.ROOT);

  public String label() {
    return label;
  }

  /** Reads {@code off}, {@code all} or a list. Throws IllegalArgumentException for other texts. */
  public static Set<AuditClass> parse(String text) {
    String upper = text.toUpperCase(Locale.ROOT);
    return switch (upper) {
      case "OFF" -> Set.of();
      case "ALL" -> Set.of(values());
      default ->
          Stream.of(upper.split(",", -1))
              .map(name -> valueOf(name.strip()))
              .collect(Collectors.toUnmodifiableSet());
    };
  }

  public static AuditClass of(Statement statement) {
    return switch (statement) {
      case Statement.Query _,
          Statement.Dml _,
          Statement.Explain _,
          SessionCommand _,
          ProgramCommand _,
          NamedCommand _,
          BinlogCommand _,
          ReplicaCommand _,
          LoadData _,
          Show _ ->
          QUERY;
      case Statement.Ddl _, ViewCommand _, ProgramDdl _ -> DDL;
      case AccountCommand command -> command instanceof AccountCommand.Change ? ACCOUNT : QUERY;
    };
  }

  /** The probable class of a statement that was not parsed, by its first keywords. */
  static AuditClass ofKeywords(List<String> keywords) {
    String second = keywords.size() < 2 ? "" : keywords.get(1);
    return switch (keywords.isEmpty() ? "" : keywords.getFirst()) {
      case "GRANT", "REVOKE" -> ACCOUNT;
      case "SET" -> second.equals("PASSWORD") || second.equals("DEFAULT") ? ACCOUNT : QUERY;
      case "CREATE", "ALTER", "DROP", "RENAME" ->
          second.equals("USER") || second.equals("ROLE") ? ACCOUNT : DDL;
      case "TRUNCATE" -> DDL;
      default -> QUERY;
    };
  }
}
