package io.polarj.sql.context;

import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privileges;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The state of a session that only binding and planning use. */
@NullMarked
public interface PlanningContext {
  /** Runs {@code binding} with every system variable at its built-in default. */
  <T> T withBuiltInDefaults(Supplier<T> binding);

  TemporaryTables temporaryTables();

  Privileges privilegesOf(AccountName definer);

  /** The accounts that chose a past time through the session: for AS OF, or for other tables. */
  List<Privileges> timeChoosers(boolean hasClause);

  /** Counts the memory of the statement's trees until it ends. Throws if there is no memory. */
  void plansWith(long bytes);

  /** Counts a step of the work, and throws after KILL or the statement's deadline. */
  void step();
}
