package io.polarj.sql.session.monitor;

import io.polarj.sql.context.StatusCounter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@code Com_} counter of a statement from its keywords. */
final class CommandCounters {
  private static final Map<String, StatusCounter> BY_NAME =
      Stream.of(StatusCounter.values()).collect(Collectors.toMap(Enum::name, counter -> counter));
  private static final Set<String> DML = Set.of("SELECT", "UPDATE", "DELETE");

  private CommandCounters() {}

  /** {@code words} are the statement's words outside parentheses, in upper case. */
  static StatusCounter of(List<String> words) {
    String verb = words.isEmpty() ? "" : words.getFirst();
    String name =
        switch (verb) {
          case "VALUES", "TABLE" -> "SELECT";
          case "WITH" -> words.stream().filter(DML::contains).findFirst().orElse("SELECT");
          case "START" -> words.contains("TRANSACTION") ? "BEGIN" : "OTHER";
          case "ROLLBACK" -> words.contains("TO") ? "ROLLBACK_TO_SAVEPOINT" : verb;
          case "SET" -> words.indexOf("PASSWORD") == 1 ? "SET_PASSWORD" : "SET_OPTION";
          case "USE" -> "CHANGE_DB";
          case "CALL" -> "CALL_PROCEDURE";
          case "LOCK", "UNLOCK" -> verb + "_TABLES";
          case "PREPARE", "EXECUTE" -> verb + "_SQL";
          case "DEALLOCATE" -> "DEALLOC_SQL";
          case "CREATE", "ALTER", "DROP", "RENAME", "RELEASE", "SHOW", "XA" ->
              withObject(verb, words);
          default -> verb;
        };
    return BY_NAME.getOrDefault("COM_" + name, StatusCounter.COM_OTHER);
  }

  /** Skips modifiers such as UNIQUE, GLOBAL and DEFINER up to the first known object. */
  private static String withObject(String verb, List<String> words) {
    for (int i = 1; i < words.size(); i++) {
      String object =
          switch (words.get(i)) {
            case "DATABASE", "SCHEMA" -> "DB";
            case "COLUMNS" -> "FIELDS";
            case "BEGIN" -> "START";
            case "INNODB" -> "ENGINE_STATUS";
            case "INDEX", "INDEXES" -> verb.equals("SHOW") ? "KEYS" : "INDEX";
            default -> words.get(i);
          };
      for (String name : List.of(words.get(i - 1) + "_" + object, object)) {
        if (BY_NAME.containsKey("COM_" + verb + "_" + name)) {
          return verb + "_" + name;
        }
      }
    }
    return "OTHER";
  }
}
