package io.polarj.sql.exec.interpreter;

import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.Instruction;
import io.polarj.sql.parse.ast.Instruction.Jump;
import io.polarj.sql.session.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Walks the body of a stored program for one call. Each method returns the jump that is in
 * progress, or null to continue with the next instruction. A handler runs at the failed
 * instruction, before anything is unwound, so an exception that leaves an instruction has no
 * handler in this call.
 */
final class Interpreter {
  private static final Jump RETURN = new Jump(-1, false);

  /** A CONTINUE handler has run, and the rest of the current instruction is skipped. */
  private static final Jump SKIP = new Jump(-2, false);

  /** The blocks whose handlers apply, innermost first. */
  private record Scope(Instruction.Block block, Scope outer) {}

  private final ProgramRuntime runtime;
  private final Session session;
  private final Frame frame;
  private final ProgramResults results;
  private final Map<Integer, Cursor> cursors = new HashMap<>();

  /** The value of the last condition or selector. */
  private Object tested;

  Interpreter(ProgramRuntime runtime, Session session, Frame frame, ProgramResults results) {
    this.runtime = runtime;
    this.session = session;
    this.frame = frame;
    this.results = results;
  }

  /** Returns whether the body ended with RETURN. */
  boolean run() {
    return RETURN.equals(execute(frame.program.body(), null));
  }

  private Jump execute(Instruction instruction, Scope scope) {
    runtime.descend(1);
    try {
      Jump jump = dispatch(instruction, scope);
      return SKIP.equals(jump) ? null : jump;
    } finally {
      runtime.ascend(1);
    }
  }

  private Jump dispatch(Instruction instruction, Scope scope) {
    return switch (instruction) {
      case Instruction.Sequence sequence -> sequence(sequence, scope);
      case Instruction.Block block -> block(block, scope);
      case Instruction.Choice choice -> choice(choice, scope);
      case Instruction.Loop loop -> loop(loop, scope);
      case Jump jump -> jump;
      case Instruction.Sql sql ->
          step(
              sql.text(),
              sql.statement().readsDiagnostics(),
              scope,
              () -> runtime.runStatement(sql, results));
      case Instruction.Assign assign -> assign(assign.variable(), assign.value(), scope);
      case Instruction.Return result -> returnValue(result.value(), scope);
      case Instruction.Open open -> step(open.query().text(), false, scope, () -> open(open));
      case Instruction.Fetch fetch ->
          step(
              "FETCH",
              false,
              scope,
              () -> requireOpen(cursors.get(fetch.cursor())).fetch(fetch.targets(), session));
      case Instruction.Close close ->
          step("CLOSE", false, scope, () -> requireOpen(cursors.remove(close.cursor())).close());
    };
  }

  private Jump sequence(Instruction.Sequence sequence, Scope scope) {
    for (Instruction instruction : sequence.instructions()) {
      Jump jump = execute(instruction, scope);
      if (jump != null) {
        return jump;
      }
    }
    return null;
  }

  private Jump block(Instruction.Block block, Scope scope) {
    try {
      Jump jump = execute(block.initialization(), scope);
      if (jump == null) {
        jump = execute(block.body(), new Scope(block, scope));
      }
      return jump != null && jump.target() == block.id() ? null : jump;
    } finally {
      for (int id : block.cursors()) {
        if (cursors.containsKey(id)) {
          cursors.remove(id).close();
        }
      }
    }
  }

  private Jump choice(Instruction.Choice choice, Scope scope) {
    for (Expression selector : choice.selectors()) {
      Jump jump = test(selector, scope);
      if (jump != null) {
        return jump;
      }
      if (tested instanceof Number index) {
        return execute(choice.branches().get(index.intValue()), scope);
      }
    }
    if (choice.otherwise() != null) {
      return execute(choice.otherwise(), scope);
    }
    return step(
        "CASE",
        false,
        scope,
        () -> {
          throw SqlError.SP_CASE_NOT_FOUND.with();
        });
  }

  private Jump loop(Instruction.Loop loop, Scope scope) {
    Jump jump;
    do {
      session.checkInterrupted();
      jump = leaveUnless(loop.before(), loop, scope);
      if (jump == null) {
        jump = execute(loop.body(), scope);
      }
      if (jump == null) {
        jump = leaveUnless(loop.after(), loop, scope);
      }
    } while (jump == null || (jump.iterate() && jump.target() == loop.id()));
    return jump.target() == loop.id() ? null : jump;
  }

  private Jump leaveUnless(Expression condition, Instruction.Loop loop, Scope scope) {
    if (condition == null) {
      return null;
    }
    Jump jump = test(condition, scope);
    return jump != null || tested.equals(1L) ? jump : new Jump(loop.id(), false);
  }

  private Jump test(Expression expression, Scope scope) {
    return step(expression.text(), false, scope, () -> tested = runtime.evaluate(expression));
  }

  private Jump assign(ProgramVariable variable, Expression value, Scope scope) {
    return step(
        value == null ? "DECLARE" : value.text(),
        false,
        scope,
        () -> {
          Object computed = null;
          try {
            computed = value == null ? null : runtime.evaluate(value);
          } finally {
            frame.assign(variable, computed, session); // a failed assignment leaves NULL
          }
        });
  }

  /** A warning does not activate a handler here, because the function has its result. */
  private Jump returnValue(Expression value, Scope scope) {
    session.warnings().clear();
    try {
      runtime
          .host()
          .asStatement(
              value.text(),
              () -> frame.assign(frame.program.result(), runtime.evaluate(value), session));
      return RETURN;
    } catch (SqlException e) {
      return handleError(e, scope);
    }
  }

  private void open(Instruction.Open open) {
    if (cursors.containsKey(open.cursor())) {
      throw SqlError.SP_CURSOR_ALREADY_OPEN.with();
    }
    Cursor cursor = runtime.newCursor();
    try {
      runtime.host().run(open.query(), cursor);
      cursors.put(open.cursor(), cursor);
    } finally {
      if (!cursors.containsKey(open.cursor())) {
        cursor.close();
      }
    }
  }

  private static Cursor requireOpen(Cursor cursor) {
    if (cursor == null) {
      throw SqlError.SP_CURSOR_NOT_OPEN.with();
    }
    return cursor;
  }

  /** Runs one statement, and then the handler for its error or warnings. */
  private Jump step(String text, boolean readsDiagnostics, Scope scope, Runnable work) {
    if (!readsDiagnostics) {
      session.warnings().beginStatement(false);
    }
    try {
      runtime.host().asStatement(text, work);
    } catch (SqlException e) {
      return handleError(e, scope);
    }
    if (!readsDiagnostics && session.warnings().count() > 0) {
      for (Warnings.Entry warning : session.warnings().entries().reversed()) {
        Jump jump = warning.isError() ? null : handle(warning, scope);
        if (jump != null) {
          return jump;
        }
      }
    }
    return null;
  }

  private Jump handleError(SqlException error, Scope scope) {
    Jump jump = isFatal(error) ? null : handle(Warnings.Entry.of(error), scope);
    if (jump == null) {
      throw error;
    }
    return jump;
  }

  /**
   * No handler catches KILL, the loss of the client or the volume, or a rollback under a running
   * statement.
   */
  private boolean isFatal(SqlException error) {
    return switch (error.error()) {
      case SqlError.QUERY_INTERRUPTED,
          SqlError.QUERY_TIMEOUT,
          SqlError.HEAP_FULL,
          SqlError.NET_ERROR_ON_WRITE,
          SqlError.SERVER_SHUTDOWN ->
          true;
      default -> session.transactions().aborted();
    };
  }

  /** Returns null if no handler applies. */
  private Jump handle(Warnings.Entry condition, Scope innermost) {
    for (Scope scope = innermost; scope != null; scope = scope.outer()) {
      for (Instruction.Handler handler : scope.block().handlers()) {
        if (matches(handler.condition(), condition)) {
          return activate(handler, condition, scope);
        }
      }
    }
    return null;
  }

  private static boolean matches(Instruction.Condition handled, Warnings.Entry condition) {
    String state = condition.sqlState();
    return switch (handled.kind()) {
      case ERROR_CODE -> handled.value().equals(Integer.toString(condition.code()));
      case SQLSTATE -> handled.value().equals(state);
      case SQLEXCEPTION ->
          condition.isError() && !state.startsWith("01") && !state.startsWith("02");
      case SQLWARNING -> state.startsWith("01") || condition.level().equals("Warning");
      case NOT_FOUND -> state.startsWith("02");
    };
  }

  private Jump activate(Instruction.Handler handler, Warnings.Entry condition, Scope declaredIn) {
    results.end();
    List<Warnings.Entry> area = session.warnings().entries();
    frame.caught.push(new Frame.Caught(condition, area, session.counters().rowCount()));
    Jump jump;
    try (Allocation _ =
        session
            .memory()
            .allocate(area.stream().skip(1).mapToLong(Warnings.Entry::heapBytes).sum())) {
      jump = execute(handler.body(), declaredIn.outer());
    } finally {
      frame.caught.pop();
    }
    session.warnings().removeHandled(area);
    if (jump != null) {
      return jump;
    }
    return handler.exits() ? new Jump(declaredIn.block().id(), false) : SKIP;
  }
}
