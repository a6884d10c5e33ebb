package io.polarj.sql.operator;

import io.polarj.sql.session.SessionContext;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SystemVariable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * A session as the worker of a parallel scan sees it. The worker may read settings. Every other
 * call, such as a warning, a user variable or a stored function, throws {@link NeedsSessionThread}.
 * A proxy implements this so that new session methods are refused by default.
 */
final class WorkerSession implements InvocationHandler {
  /** The worker gives up its part, and the session's thread repeats it. */
  static final class NeedsSessionThread extends RuntimeException {
    private static final long serialVersionUID = 1;

    NeedsSessionThread(String reason) {
      super(reason, null, false, false);
    }
  }

  private final SessionContext session;
  private final Instant statementTime;
  private final BooleanSupplier cancelled;

  private WorkerSession(SessionContext session, BooleanSupplier cancelled) {
    this.session = session;
    this.statementTime = session.statementTime();
    this.cancelled = cancelled;
  }

  static SessionContext of(SessionContext session, BooleanSupplier cancelled) {
    return (SessionContext)
        Proxy.newProxyInstance(
            SessionContext.class.getClassLoader(),
            new Class<?>[] {SessionContext.class},
            new WorkerSession(session, cancelled));
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) {
    return switch (method.getName()) {
      case "variable" -> session.variable((SystemVariable<?>) arguments[0]);
      case "sqlMode" -> session.sqlMode((SqlMode) arguments[0]);
      case "strictMode" -> session.strictMode();
      case "timeZone" -> session.timeZone();
      case "statementTime" -> statementTime;
      case "checkInterrupted" -> {
        checkInterrupted();
        yield null;
      }
      default -> throw new NeedsSessionThread(method.getName());
    };
  }

  private void checkInterrupted() {
    if (cancelled.getAsBoolean()) {
      throw new NeedsSessionThread("the scan has ended");
    }
    session.checkInterrupted();
  }
}
