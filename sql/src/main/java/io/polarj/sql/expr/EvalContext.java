package io.polarj.sql.expr;

import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.spill.StatementMemory;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;

/**
 * The state that expressions can read besides their row. Each running statement has its own. Not
 * thread-safe.
 */
public class EvalContext {
  private static final Object[] NONE = new Object[0];
  private static final int LONG_VALUE = 1000;
  private final Object[] parameters;
  private final EvalSettings settings;
  private final QueryContext session;
  private Object[][] outerRows = new Object[0][];
  private IdentityHashMap<Object, Object> states;
  private boolean strict;
  private boolean ignore;
  private StatementMemory memory;
  private LargeValues largeValues;

  /** Null unless a batch is being evaluated. */
  private DeferredConditions deferred;

  public EvalContext(Object[] parameters, QueryContext session) {
    this.parameters = parameters == null ? NONE : parameters;
    this.settings = session;
    this.session = session;
  }

  /**
   * For a worker: copies the outer rows of {@code parent} and the variables that its conditions
   * have read, and forks its memory.
   */
  protected EvalContext(EvalSettings workerSettings, EvalContext parent) {
    parameters = parent.parameters;
    settings = workerSettings;
    session = null;
    strict = parent.strict;
    outerRows = parent.outerRows.clone();
    memory = parent.memory().fork(workerSettings);
    if (parent.states != null) {
      states = new IdentityHashMap<>(parent.states);
      states.keySet().removeIf(key -> !(key instanceof RexCall));
    }
  }

  /** The context that runs the statement's subqueries and receives its warnings. */
  public EvalContext statement() {
    return this;
  }

  /** Called before using state that spans rows. It fails on a worker thread. */
  public void requireSessionThread() {}

  /** Whether the statement is known to use no stored table. */
  public boolean withoutTables() {
    return false;
  }

  public Object parameter(int index) {
    return parameters[index];
  }

  /** Throws after KILL or the statement's deadline. A long evaluation calls it periodically. */
  public void checkInterrupted() {
    if (settings != null) {
      settings.checkInterrupted();
    }
  }

  /** Operators check for KILL only after many rows, which is too late if their values are long. */
  public void checkInterruptedIfLong(Object value) {
    int length =
        value instanceof String text
            ? text.length()
            : value instanceof byte[] bytes ? bytes.length : 0;
    if (length > LONG_VALUE) {
      checkInterrupted();
    }
  }

  /** Null while constants are folded. */
  public EvalSettings settings() {
    return settings;
  }

  /** Fails on a worker thread, so use {@link #settings} where that suffices. */
  public QueryContext session() {
    requireSessionThread();
    return session;
  }

  /**
   * Sets whether the computed rows will be stored. If so, a lossy conversion is an error in strict
   * mode.
   */
  public void strict(boolean stores) {
    strict = stores && settings.strictMode();
  }

  /** Marks the statement as INSERT, UPDATE or DELETE with IGNORE. */
  public void ignore(boolean ignoresErrors) {
    ignore = ignoresErrors;
  }

  /** Raises an error that IGNORE turns into a warning. */
  public void failUnlessIgnored(SqlError error) {
    if (!ignore) {
      throw error.with();
    }
    session().warnings().warn(error);
  }

  /** Reports a lossy conversion, either as a warning or as the statement's error. */
  public void warnOrThrow(SqlError error, Object... arguments) {
    if (strict) {
      throw error.with(arguments);
    }
    warn(error, arguments);
  }

  /** Warns even in strict mode. While constants are folded, it throws to end the folding. */
  public void warn(ErrorCode error, Object... arguments) {
    if (settings == null) {
      throw error.with(arguments);
    }
    if (deferred != null) {
      deferred.warn(
          new Warnings.Entry(
              "Warning", error.code(), error.message(arguments), error.sqlState(), Map.of()));
    } else {
      session().warnings().warn(error, arguments);
    }
  }

  /** Runs work whose warnings go to {@code conditions} instead of the session. */
  public <T> T deferring(DeferredConditions conditions, Supplier<T> work) {
    DeferredConditions enclosing = deferred;
    defer(conditions);
    try {
      return work.get();
    } finally {
      defer(enclosing);
    }
  }

  private void defer(DeferredConditions conditions) {
    deferred = conditions;
    if (session != null) {
      session.warnings().divertTo(conditions == null ? null : conditions::warn);
    }
  }

  /** Like {@link #state}, for the value of a constant, which warns once per statement. */
  public Object constant(Object key, RexNode constant, Supplier<Object> value) {
    return state(
        key, Object.class, deferred == null ? value : () -> deferred.ofConstant(constant, value));
  }

  public void memory(StatementMemory statementMemory) {
    memory = statementMemory;
    largeValues = null;
  }

  public StatementMemory memory() {
    if (memory == null) {
      memory = StatementMemory.unlimited(settings);
    }
    return memory;
  }

  int largeValueCount() {
    return largeValues == null ? 0 : largeValues.count();
  }

  LargeValues largeValues() {
    if (largeValues == null) {
      largeValues = new LargeValues(memory());
    }
    return largeValues;
  }

  /** Reserves memory until the statement ends, for state that cannot spill. */
  public void keep(long bytes) {
    memory().allocateBuffer().add(bytes);
  }

  /** Handles a division by zero, whose result is NULL. */
  public Object dividedByZero() {
    if (settings == null || settings.sqlMode(SqlMode.ERROR_FOR_DIVISION_BY_ZERO)) {
      warnOrThrow(SqlError.DIVISION_BY_ZERO);
    }
    return null;
  }

  /** The current row of the correlation variable with that id ({@code CorrelationId.getId()}). */
  public Object[] outerRow(int correlationId) {
    return outerRows[correlationId];
  }

  /** Set by the operator that runs a correlated input, before each run. */
  public void outerRow(int correlationId, Object[] row) {
    if (correlationId >= outerRows.length) {
      outerRows = Arrays.copyOf(outerRows, correlationId + 4);
    }
    outerRows[correlationId] = row;
  }

  /**
   * Returns what an expression keeps under {@code key} for this statement, creating it on first
   * use.
   */
  public <T> T state(Object key, Class<T> type, Supplier<T> initial) {
    if (states == null) {
      states = new IdentityHashMap<>(4);
    }
    Object state = states.get(key);
    if (state == null) {
      state = initial.get();
      states.put(key, state);
    }
    return type.cast(state);
  }
}
