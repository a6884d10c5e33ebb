package io.polarj.sql.bind.validate;

import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.session.CurrentStatement;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionPlacement;
import io.polarj.sql.session.TimeChoosers;
import io.polarj.sql.session.UserVariable;
import io.polarj.sql.session.variable.ReportedVariables;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All that the binder may use of a session. A plan can depend on each of these values, so a new one
 * also belongs in {@link Session#planKey}, or must keep its statement out of the plan cache. Used
 * by the connection's thread only.
 */
@NullMarked
public final class BindInputs {
  private final Session session;
  private final boolean bindsCheck;

  private BindInputs(Session session, boolean bindsCheck) {
    this.session = session;
    this.bindsCheck = bindsCheck;
  }

  /** For a CHECK, whose patterns must match the same rows in every sql_mode. */
  public static BindInputs ofCheck(Session session) {
    return new BindInputs(session, true);
  }

  /** Whether the backslash is the escape character of a pattern that names none. */
  public boolean escapesPatterns() {
    return bindsCheck || !sqlMode(SqlMode.NO_BACKSLASH_ESCAPES);
  }

  public static BindInputs of(Session session) {
    return new BindInputs(session, false);
  }

  public <T> T variable(SystemVariable<T> variable) {
    return session.variable(variable);
  }

  public boolean sqlMode(SqlMode flag) {
    return session.sqlMode(flag);
  }

  /** Runs {@code binding} with every system variable at its built-in default. */
  public <T> T withBuiltInDefaults(Supplier<T> binding) {
    return session.variables().withBuiltInDefaults(binding);
  }

  /** The value of {@code @@name}. */
  public @Nullable Object systemVariable(String name) {
    return ReportedVariables.value(session, name);
  }

  public UserVariable userVariable(String name) {
    return session.variables().user(name);
  }

  public @Nullable String currentSchema() {
    return session.currentSchema();
  }

  public TemporaryTables temporaryTables() {
    return session.temporaryTables();
  }

  public Privileges privileges() {
    return session.privileges();
  }

  public Privileges privilegesOf(AccountName definer) {
    return session.security().privilegesOf(definer);
  }

  /** The accounts that chose a past time through the session: for AS OF, or for other tables. */
  public List<Privileges> timeChoosers(boolean hasClause) {
    TimeChoosers choosers = new TimeChoosers(session);
    return hasClause ? choosers.ofClock() : choosers.ofVariable();
  }

  /** See {@link SessionPlacement#requirePrimary}. */
  public void requirePrimary() {
    session.placement().requirePrimary();
  }

  /** See {@link SessionPlacement#preferPrimary}. */
  public void preferPrimary() {
    session.placement().preferPrimary();
  }

  /** See {@link CurrentStatement#plansWith}. */
  public void plansWith(long bytes) {
    session.statement().plansWith(bytes);
  }

  /** Counts a step of the work, and throws after KILL or the statement's deadline. */
  public void step() {
    session.statement().step();
  }
}
