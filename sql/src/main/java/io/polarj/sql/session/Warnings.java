package io.polarj.sql.session;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.variable.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A session's diagnostics area: the conditions that SHOW WARNINGS lists, up to max_error_count. */
public final class Warnings {
  /** One condition. The level is Note, Warning or Error. */
  public record Entry(String level, int code, String message) {}

  private final SessionVariables variables;
  private final List<Entry> entries = new ArrayList<>();
  private int count;
  private int errors;
  private int previousCount;
  private int previousErrors;

  Warnings(SessionVariables variables) {
    this.variables = variables;
  }

  /** Saves the counts for {@code @@warning_count} and {@code @@error_count}. */
  void beginStatement(boolean keepEntries) {
    previousCount = count;
    previousErrors = errors;
    if (!keepEntries) {
      clear();
    }
  }

  public void clear() {
    entries.clear();
    count = 0;
    errors = 0;
  }

  void note(SqlError error, Object... arguments) {
    if (variables.get(Variables.SQL_NOTES)) {
      add("Note", error.code(), error.pattern(), arguments);
    }
  }

  void warn(SqlError error, Object... arguments) {
    add("Warning", error.code(), error.pattern(), arguments);
  }

  void error(int code, String message) {
    errors++;
    add("Error", code, "%s", new Object[] {message});
  }

  private void add(String level, int code, String pattern, Object[] arguments) {
    count++;
    if (entries.size() < variables.get(Variables.MAX_ERROR_COUNT)) {
      entries.add(new Entry(level, code, String.format(Locale.ROOT, pattern, arguments)));
    }
  }

  public int count() {
    return count;
  }

  long previousCount() {
    return previousCount;
  }

  long previousErrors() {
    return previousErrors;
  }

  public List<Entry> entries() {
    return List.copyOf(entries);
  }
}
