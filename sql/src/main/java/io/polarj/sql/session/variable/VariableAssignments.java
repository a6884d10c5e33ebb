package io.polarj.sql.session.variable;

import io.polarj.engine.api.LogPosition;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.variable.BinlogVariables;
import io.polarj.sql.metadata.variable.MemoryVariables;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionVariables;
import io.polarj.sql.session.UserVariable;
import io.polarj.sql.value.temporal.PointInTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * The assignments of one SET statement. Each is validated when it is added, and none takes effect
 * before {@link #apply}. A failing SET therefore changes nothing, and all of its expressions see
 * the old values.
 */
public final class VariableAssignments implements AutoCloseable {
  /** Bounds the text that a session keeps in a system variable. */
  private static final int MAX_TEXT_LENGTH = 16_384;

  /** The value that stands for the keyword DEFAULT. */
  public static final Object DEFAULT = new Object();

  private final Session session;
  private final List<Runnable> changes = new ArrayList<>();
  private final List<Allocation> unassigned = new ArrayList<>();
  private final GlobalAssignments globals;
  private boolean commits;

  public VariableAssignments(Session session) {
    this.session = session;
    this.globals = new GlobalAssignments(session);
  }

  public void user(String name, UserVariable value) {
    SessionVariables.Counted counted = session.variables().count(name, value);
    unassigned.add(counted.allocation());
    changes.add(() -> session.variables().assign(counted));
  }

  /** Adds an assignment. {@link VariableScope#BOTH} stands for {@code @@name} without a scope. */
  public void system(SystemVariable<?> variable, VariableScope scope, Object given) {
    if (variable.support() == SystemVariable.Support.READ_ONLY) {
      throw SqlError.INCORRECT_GLOBAL_LOCAL_VAR.with(variable, "read only");
    }
    boolean characteristic =
        variable == Variables.TRANSACTION_ISOLATION || variable == Variables.TRANSACTION_READ_ONLY;
    if (scope == VariableScope.GLOBAL) {
      global(variable, given);
    } else if (scope == VariableScope.BOTH && characteristic) {
      nextTransaction(variable, given);
    } else {
      session(variable, given);
    }
  }

  /** Adds SET PERSIST or, with {@code atStartOnly}, SET PERSIST_ONLY. */
  public <T> void persist(SystemVariable<T> variable, Object given, boolean atStartOnly) {
    if (variable.support() == SystemVariable.Support.READ_ONLY) {
      throw SqlError.INCORRECT_GLOBAL_LOCAL_VAR.with(
          variable, atStartOnly ? "non persistent read only" : "read only");
    }
    T value = globalValue(variable, given);
    if (!atStartOnly) {
      globals.set(variable, value);
    }
    globals.persist(variable, value, atStartOnly);
  }

  public void apply() {
    if (commits) {
      session.transactions().commit();
    }
    globals.apply(); // The session's changes come last, because they cannot fail.
    changes.forEach(Runnable::run);
    unassigned.clear();
  }

  /** Releases the values of a SET that has failed. */
  @Override
  public void close() {
    unassigned.forEach(Allocation::close);
  }

  private <T> void global(SystemVariable<T> variable, Object given) {
    globals.set(variable, globalValue(variable, given));
  }

  private <T> T globalValue(SystemVariable<T> variable, Object given) {
    if (variable.scope() == VariableScope.SESSION) {
      throw SqlError.LOCAL_VARIABLE.with(variable);
    }
    session.placement().requirePrimary();
    T value = DEFAULT.equals(given) ? variable.initial() : parse(variable, given);
    if (variable == BinlogVariables.FORMAT && !value.equals("ROW")) {
      throw SqlError.NOT_SUPPORTED_YET.with("a global binlog_format other than ROW");
    }
    if (variable == Variables.REQUIRE_SECURE_TRANSPORT
        && (Boolean) value
        && !session.security().tlsOffered()) {
      throw SqlError.NO_SECURE_TRANSPORTS_CONFIGURED.with();
    }
    return value;
  }

  private <T> void nextTransaction(SystemVariable<T> variable, Object given) {
    T value = sessionValue(variable, given);
    if (session.transactions().open()) {
      throw SqlError.CANT_CHANGE_TX_CHARACTERISTICS.with();
    }
    changes.add(() -> session.transactions().setForNext(variable, value));
  }

  private <T> void session(SystemVariable<T> variable, Object given) {
    if (variable.scope() == VariableScope.GLOBAL) {
      throw SqlError.GLOBAL_VARIABLE.with(variable);
    }
    if (variable == Variables.MAX_ALLOWED_PACKET) {
      throw SqlError.VARIABLE_IS_READONLY.with(variable);
    }
    T value = sessionValue(variable, given);
    if (variable == Variables.AUTOCOMMIT) {
      commits |= (Boolean) value && !session.variable(Variables.AUTOCOMMIT);
    } else if (variable == BinlogVariables.SQL_LOG_BIN) {
      session.binlog().requireSwitchable();
    } else if (variable == MemoryVariables.CONNECTION_LIMIT) {
      session
          .privileges()
          .requireGlobal(
              Privilege.SUPER, Privilege.SYSTEM_VARIABLES_ADMIN, Privilege.SESSION_VARIABLES_ADMIN);
    } else if (variable == Variables.LAST_INSERT_ID) {
      changes.add(() -> session.counters().lastInsertId((Long) value));
    } else if (variable == ReplicationVariables.COMMIT_POSITION) {
      changes.add(() -> session.consistency().position((LogPosition) value));
      return;
    }
    changes.add(() -> {
      session.variables().set(variable, value);
      session.transactions().sessionValueChanged(variable, value);
    });
  }

  private <T> T sessionValue(SystemVariable<T> variable, Object given) {
    int length =
        given instanceof String text
            ? text.length()
            : given instanceof byte[] bytes ? bytes.length : 0;
    if (length > MAX_TEXT_LENGTH) {
      throw SqlError.WRONG_VALUE_FOR_VAR.with(
          variable, "a text of more than " + MAX_TEXT_LENGTH + " characters");
    }
    return DEFAULT.equals(given)
        ? session.variables().defaults().get(variable)
        : parse(variable, variable == QueryVariables.AS_OF_TIMESTAMP ? withOffset(given) : given);
  }

  /** NULL is refused: an unset user variable would otherwise select the present. */
  private String withOffset(Object time) {
    ZoneId zone = session.timeZone();
    return "".equals(time) ? "" : PointInTime.text(PointInTime.of(time, zone), zone);
  }

  private <T> T parse(SystemVariable<T> variable, Object given) {
    return variable.parse(
        given,
        () -> {
          if (session.sqlMode(SqlMode.STRICT_ALL_TABLES)) {
            throw SqlError.WRONG_VALUE_FOR_VAR.with(variable, given);
          }
          session.warnings().warn(SqlError.TRUNCATED_WRONG_VALUE, variable, given);
        });
  }
}
