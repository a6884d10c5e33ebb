package io.polarj.sql.parse.ast;

import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.metadata.variable.SystemVariable;
import java.util.List;
import java.util.Map;

/**
 * The part of a statement's optimizer hints that is not stored in its {@link TableHints}.
 *
 * @param warnings the hints and options that have no effect, and deprecated syntax
 * @param indexHints the index-level hints, whose names only the catalog can confirm
 * @param settings the valid SET_VAR hints, whose values are still to be checked
 * @param maxExecutionMillis the value of MAX_EXECUTION_TIME, or 0
 * @param rewrites false with NO_REWRITES
 * @param ruleTables by identity, the modifiers that a statement rule gives to table references in
 *     place of their own. A rule cannot change the tree, which sessions share.
 */
public record StatementHints(
    List<Warning> warnings,
    List<IndexNames> indexHints,
    List<Setting> settings,
    long maxExecutionMillis,
    boolean rewrites,
    Map<TableReference, TableModifiers> ruleTables) {
  public static final StatementHints NONE =
      new StatementHints(List.of(), List.of(), List.of(), 0, true, Map.of());

  /** The hints of a query, a DML statement or their EXPLAIN. */
  public static StatementHints of(Statement statement) {
    return switch (statement) {
      case Statement.Query query -> query.hints();
      case Statement.Dml dml -> dml.hints();
      case Statement.Explain explain -> of(explain.statement());
      default -> NONE;
    };
  }

  /** A setting that is {@code onlyForPlanning} costs an execution nothing. */
  public record Setting(SystemVariable<?> variable, Object value, boolean onlyForPlanning) {}

  public record Warning(ErrorCode error, List<String> arguments) {
    public String message() {
      return error.with(arguments.toArray()).getMessage();
    }
  }

  /** {@code tableText} is the table's name as a warning shows it. */
  public record IndexNames(TableReference table, String tableText, AccessHint hint) {}
}
