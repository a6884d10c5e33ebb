package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.TableLookup;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.variable.HintedVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What optimizer hints do in each execution of a plan: they raise warnings, set variables and limit
 * its time.
 *
 * @param maxExecutionMillis 0 if max_execution_time applies
 */
public record HintEffects(
    List<StatementHints.Warning> warnings,
    List<StatementHints.Setting> settings,
    long maxExecutionMillis,
    boolean rewrites) {

  /** Adds a warning for each index that a hint names and its table does not have. */
  public static HintEffects of(Statement statement, TableLookup tables, Session session) {
    StatementHints hints = StatementHints.of(statement);
    List<StatementHints.Warning> warnings = new ArrayList<>(hints.warnings());
    for (StatementHints.IndexNames hinted : hints.indexHints()) {
      TableDef table = table(hinted, tables, session);
      if (table == null) {
        warnings.add(unresolved(hinted, ""));
        continue;
      }
      for (String name : hinted.hint().indexes()) {
        if (table.indexes().stream().noneMatch(index -> index.name().equalsIgnoreCase(name))) {
          warnings.add(unresolved(hinted, " `" + name + "`"));
        }
      }
    }
    return new HintEffects(
        warnings,
        hints.settings().stream().filter(setting -> !setting.onlyForPlanning()).toList(),
        hints.maxExecutionMillis(),
        hints.rewrites());
  }

  /** Names an index that a hint requires, and that is missing or invisible. */
  public static Optional<String> missingIndex(
      Statement statement, TableLookup tables, Session session) {
    for (StatementHints.IndexNames hinted : StatementHints.of(statement).indexHints()) {
      TableDef table = table(hinted, tables, session);
      for (String name : hinted.hint().enabled() ? hinted.hint().indexes() : List.<String>of()) {
        if (table == null
            || table.indexes().stream()
                .noneMatch(
                    index -> index.options().visible() && index.name().equalsIgnoreCase(name))) {
          return Optional.of("the index `" + name + "` of " + hinted.tableText());
        }
      }
    }
    return Optional.empty();
  }

  private static TableDef table(
      StatementHints.IndexNames hinted, TableLookup tables, Session session) {
    List<String> names = hinted.table().names;
    String schema = names.size() > 1 ? names.getFirst() : session.currentSchema();
    return schema == null ? null : tables.resolve(BindInputs.of(session), schema, names.getLast());
  }

  /** Applies the statement's SET_VAR hints, for binding and planning. */
  public static HintedVariables setVariables(Statement statement, Session session) {
    return HintedVariables.apply(session, StatementHints.of(statement).settings());
  }

  private static StatementHints.Warning unresolved(StatementHints.IndexNames hinted, String index) {
    return new StatementHints.Warning(
        SqlError.HINT_UNRESOLVED_NAME, List.of(hinted.tableText() + index, hinted.hint().name()));
  }

  public void warn(Session session) {
    for (StatementHints.Warning warning : warnings) {
      session.warnings().warn(warning.error(), warning.arguments().toArray());
    }
  }
}
