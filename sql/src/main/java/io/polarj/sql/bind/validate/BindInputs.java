package io.polarj.sql.bind.validate;

import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.sql.context.PlanningContext;
import io.polarj.sql.context.PrimaryRouting;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.parse.ast.TableModifiers;
import io.polarj.sql.parse.ast.TableReference;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All that the binder may use of a session. A plan can depend on each of these values, so a new one
 * also belongs in the session's plan key, or must keep its statement out of the plan cache. Used by
 * the connection's thread only.
 */
@NullMarked
public final class BindInputs {
  private final QueryContext session;
  private final boolean bindsCheck;
  private final Map<TableReference, TableModifiers> ruleTables;

  private BindInputs(
      QueryContext session, boolean bindsCheck, Map<TableReference, TableModifiers> ruleTables) {
    this.ruleTables = ruleTables;
    this.session = session;
    this.bindsCheck = bindsCheck;
  }

  /** For a CHECK, whose patterns must match the same rows in every sql_mode. */
  public static BindInputs ofCheck(QueryContext session) {
    return new BindInputs(session, true, Map.of());
  }

  /** Whether the backslash is the escape character of a pattern that names none. */
  public boolean escapesPatterns() {
    return bindsCheck || !sqlMode(SqlMode.NO_BACKSLASH_ESCAPES);
  }

  public static BindInputs of(QueryContext session) {
    return new BindInputs(session, false, Map.of());
  }

  /** For a statement to which a rule may have added hints. */
  public static BindInputs of(QueryContext session, StatementHints hints) {
    return new BindInputs(session, false, hints.ruleTables());
  }

  TableModifiers modifiers(TableReference table) {
    return ruleTables.getOrDefault(table, table.modifiers());
  }

  public <T> T variable(SystemVariable<T> variable) {
    return session.variable(variable);
  }

  public boolean sqlMode(SqlMode flag) {
    return session.sqlMode(flag);
  }

  /** Runs {@code binding} with every system variable at its built-in default. */
  public <T> T withBuiltInDefaults(Supplier<T> binding) {
    return session.planning().withBuiltInDefaults(binding);
  }

  /** The value of {@code @@name}. */
  public @Nullable Object systemVariable(String name) {
    return session.functions().systemVariable(name);
  }

  public UserVariable userVariable(String name) {
    return session.functions().userVariable(name);
  }

  public @Nullable String currentSchema() {
    return session.currentSchema();
  }

  public TemporaryTables temporaryTables() {
    return session.planning().temporaryTables();
  }

  public Privileges privileges() {
    return session.privileges();
  }

  public Privileges privilegesOf(AccountName definer) {
    return session.planning().privilegesOf(definer);
  }

  /** The accounts that chose a past time through the session: for AS OF, or for other tables. */
  public List<Privileges> timeChoosers(boolean hasClause) {
    return session.planning().timeChoosers(hasClause);
  }

  /** See {@link PrimaryRouting#requirePrimary}. */
  public void requirePrimary() {
    session.placement().requirePrimary();
  }

  /** See {@link PrimaryRouting#preferPrimary}. */
  public void preferPrimary() {
    session.placement().preferPrimary();
  }

  /** See {@link PlanningContext#plansWith}. */
  public void plansWith(long bytes) {
    session.planning().plansWith(bytes);
  }

  /** Counts a step of the work, and throws after KILL or the statement's deadline. */
  public void step() {
    session.planning().step();
  }
}
