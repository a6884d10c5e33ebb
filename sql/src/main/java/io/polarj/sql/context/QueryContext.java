package io.polarj.sql.context;

import io.polarj.platform.FormatLevel;
import io.polarj.sql.metadata.account.Privileges;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A session as expressions, the binder, the operators and the planner see it. They cannot reach its
 * transaction, its table locks or the node's services. Used by the connection's thread only, except
 * for the {@link EvalSettings}.
 */
@NullMarked
public interface QueryContext extends EvalSettings {
  /** The current database, or null. */
  @Nullable String currentSchema();

  /** The privileges of the account that logged in, or of a running routine's definer. */
  Privileges privileges();

  Warnings warnings();

  StatusCounts statistics();

  StatementCounters counters();

  /** Null for a session without an executor. */
  StoredPrograms programs();

  boolean inStoredProgram();

  PrimaryRouting placement();

  PlanningContext planning();

  FunctionContext functions();

  /** Counts the memory of the transaction's locks. Throws if there is none for them. */
  void countLocks();

  /** Throws unless the database has this format level, which {@code feature} needs. */
  void requireFormat(FormatLevel level, String feature);
}
