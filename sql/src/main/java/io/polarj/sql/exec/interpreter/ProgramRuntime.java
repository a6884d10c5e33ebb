package io.polarj.sql.exec.interpreter;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.audit.AuditClass;
import io.polarj.sql.context.StoredPrograms;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.exec.admin.RuleProcedures;
import io.polarj.sql.exec.ddl.RecycleProcedures;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.TypedValue;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.program.CreationContext;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ProgramRules;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.Instruction;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.result.RowCollector;
import io.polarj.sql.value.type.Collations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The call stack of one session's stored programs. Used by the connection's thread only. */
public final class ProgramRuntime implements StoredPrograms {
  /**
   * Bounds the use of the Java stack, in nested instructions. An overflow inside the engine would
   * not be safe.
   */
  private static final int MAX_DEPTH = 4096;

  private static final int PROCEDURE_DEPTH = 4;

  /** A function or trigger runs below a whole plan. */
  private static final int SUBSTATEMENT_DEPTH = 64;

  private final SqlEngine engine;
  private final Session session;
  private final StatementHost host;
  private final Deque<Frame> frames = new ArrayDeque<>();
  private final Deque<List<TableDef>> tablesInUse = new ArrayDeque<>();

  /** "function" or "trigger" while one is running, otherwise null. */
  private String substatementKind;

  private int depth;

  public ProgramRuntime(SqlEngine engine, Session session, StatementHost host) {
    this.engine = engine;
    this.session = session;
    this.host = host;
  }

  public void run(ProgramCommand command, Object[] parameters, ResultSink sink) {
    Frame.Caught caught = running() ? frames.element().caught.peek() : null;
    switch (command) {
      case ProgramCommand.Call call -> call(call, parameters, sink);
      case ProgramCommand.Signal signal -> {
        new Diagnostics(this, session, caught).signal(signal);
        sink.ok(0, 0, "");
      }
      case ProgramCommand.GetDiagnostics get -> {
        new Diagnostics(this, session, caught).get(get);
        sink.ok(0, 0, "");
      }
    }
  }

  private void call(ProgramCommand.Call call, Object[] bound, ResultSink sink) {
    Optional<RuleProcedures.Procedure> ofRules = RuleProcedures.Procedure.named(call.name());
    if (ofRules.isPresent()) {
      new RuleProcedures(engine, session)
          .call(ofRules.get(), beginBuiltIn(ofRules.get(), true, call, bound));
      sink.ok(0, 0, "");
      return;
    }
    RecycleProcedures.Procedure.named(call.name(), session)
        .ifPresentOrElse(
            builtIn -> callRecycleBin(builtIn, call, bound, sink),
            () -> new ProcedureCall(this, session, call).run(bound, sink));
  }

  private void callRecycleBin(
      RecycleProcedures.Procedure procedure,
      ProgramCommand.Call call,
      Object[] bound,
      ResultSink sink) {
    List<String> arguments =
        beginBuiltIn(procedure, procedure != RecycleProcedures.Procedure.SHOW_TABLES, call, bound);
    if (arguments.contains(null)) {
      throw SqlError.WRONG_ARGUMENTS.with(procedure);
    }
    session.audit().callsBuiltIn(arguments);
    engine.ddl().call(session, procedure, arguments, engine.views(), results(sink));
    sink.ok(0, 0, "");
  }

  /** Returns the arguments of a built-in procedure as texts, which may be null. */
  private List<String> beginBuiltIn(
      Enum<?> procedure, boolean isDdl, ProgramCommand.Call call, Object[] bound) {
    if (substatementKind != null) {
      throw SqlError.STMT_NOT_ALLOWED_IN_SF_OR_TRG.with(procedure);
    }
    session.placement().beforeSideEffect();
    if (isDdl) {
      session.audit().reclassify(AuditClass.DDL);
    }
    session.consistency().awaitReadable();
    List<String> arguments = new ArrayList<>();
    for (ProgramCommand.Argument argument : call.arguments()) {
      Object given = evaluate(argument.value(), argument.value().parameters(bound));
      Object value = given instanceof TypedValue typed ? typed.value() : given;
      arguments.add(value == null ? null : Values.toText(value));
    }
    return arguments;
  }

  private ProgramResults results(ResultSink sink) {
    return sink instanceof ProgramResults nested ? nested : new ProgramResults(session, sink);
  }

  @Override
  public boolean running() {
    return !frames.isEmpty();
  }

  @Override
  public Object read(int slot) {
    return frames.element().values[slot];
  }

  @Override
  public void assign(ProgramVariable variable, Object value) {
    frames.element().assign(variable, value, session);
  }

  @Override
  public void enterPlan(List<TableDef> tables, Predicate<TableDef> changed, boolean locksReads) {
    session.transactions().planStarted(locksReads);
    if (substatementKind != null) {
      for (TableDef table : tables) {
        if (changed.test(table)
            && tablesInUse.stream()
                .flatMap(List::stream)
                .anyMatch(used -> used.id() == table.id())) {
          throw SqlError.CANT_UPDATE_USED_TABLE.with(table.name());
        }
      }
    }
    tablesInUse.push(tables);
  }

  @Override
  public void leavePlan() {
    tablesInUse.pop();
  }

  @Override
  public Object call(ProgramOperator.FunctionCall call, Object[] arguments) {
    Routine function = call.function();
    if (activeCalls(function) > 0) {
      throw SqlError.SP_NO_RECURSION.with();
    }
    session.audit().calls(function);
    Program program = Programs.of(function);
    try (Frame frame = new Frame(program, function, session)) {
      for (int i = 0; i < arguments.length; i++) {
        frame.assign(program.parameters().get(i).variable(), arguments[i], session);
      }
      Runnable body =
          () ->
              inContext(
                  function,
                  () -> {
                    if (!interpret(frame, new RowCollector())) {
                      throw SqlError.SP_NORETURNEND.with(function.name());
                    }
                  });
      asSubstatement(
          "function",
          true,
          call.viewDefiner() == null
              ? body
              : () -> session.security().runAs(call.viewDefiner(), body));
      return frame.values[program.result().slot()];
    }
  }

  @Override
  public TriggerAction prepare(Trigger trigger, TableDef table) {
    return new TriggerCall(this, session, trigger, table);
  }

  void runProcedure(Frame frame, ResultSink sink) {
    long limit = session.variable(Variables.MAX_SP_RECURSION_DEPTH);
    if (activeCalls(frame.routine) > limit) {
      throw SqlError.SP_RECURSION_LIMIT.with(limit, frame.routine.name());
    }
    descend(PROCEDURE_DEPTH);
    try {
      inContext(frame.routine, () -> interpret(frame, sink));
    } finally {
      ascend(PROCEDURE_DEPTH);
    }
  }

  /** Runs the body of an event in a session of its definer. Its result sets are discarded. */
  public void runEvent(Event event) {
    session.privileges().require(Privilege.EVENT, Resource.database(event.schema()));
    try (Frame frame = new Frame(Programs.of(event), null, session)) {
      withSettings(event.schema(), event.context(), () -> interpret(frame, new DiscardedResults()));
    }
  }

  void runTrigger(Frame frame, String schema, CreationContext context) {
    asSubstatement(
        "trigger",
        false,
        () ->
            session
                .security()
                .runAs(
                    context.definer(),
                    () ->
                        withSettings(schema, context, () -> interpret(frame, new RowCollector()))));
  }

  private int activeCalls(Routine routine) {
    int calls = 0;
    for (Frame frame : frames) {
      calls += routine.equals(frame.routine) ? 1 : 0;
    }
    return calls;
  }

  private boolean interpret(Frame frame, ResultSink sink) {
    frames.push(frame);
    try {
      return new Interpreter(this, session, frame, results(sink)).run();
    } finally {
      frames.pop();
    }
  }

  private void asSubstatement(String kind, boolean keepsWarnings, Runnable body) {
    descend(SUBSTATEMENT_DEPTH);
    String outerKind = substatementKind;
    substatementKind = kind;
    try {
      session.warnings().inOwnArea(keepsWarnings, () -> session.asSubstatement(body));
    } finally {
      substatementKind = outerKind;
      ascend(SUBSTATEMENT_DEPTH);
    }
  }

  private void inContext(Routine routine, Runnable body) {
    if (routine.characteristics().invoker()) {
      withSettings(routine.schema(), routine.context(), body);
      return;
    }
    session
        .security()
        .runAs(
            routine.context().definer(),
            () -> {
              if (!session.privileges().unrestricted()) {
                session.privileges().require(Privilege.EXECUTE, routine.resource());
              }
              withSettings(routine.schema(), routine.context(), body);
            });
  }

  private void withSettings(String schema, CreationContext context, Runnable body) {
    SqlModes modes = swap(Variables.SQL_MODE, context.modes());
    CharacterSet charset = swap(CharsetVariables.CHARACTER_SET_CLIENT, context.clientCharset());
    Collation collation =
        swap(
            CharsetVariables.COLLATION_CONNECTION,
            Collations.byName(context.connectionCollation()));
    try {
      session.database().runIn(schema, body);
    } finally {
      swap(Variables.SQL_MODE, modes);
      swap(CharsetVariables.CHARACTER_SET_CLIENT, charset);
      swap(CharsetVariables.COLLATION_CONNECTION, collation);
    }
  }

  /**
   * Returns the old value. An equal value is not assigned, because that would rebuild the plan key.
   */
  private <T> T swap(SystemVariable<T> variable, T value) {
    T old = session.variable(variable);
    if (!old.equals(value)) {
      session.variables().set(variable, value);
    }
    return old;
  }

  void descend(int levels) {
    if (depth + levels > MAX_DEPTH) {
      throw SqlError.PROGRAMS_TOO_DEEP.with();
    }
    depth += levels;
  }

  void ascend(int levels) {
    depth -= levels;
  }

  StatementHost host() {
    return host;
  }

  Cursor newCursor() {
    return new Cursor(engine.newCursorRows(session));
  }

  /** A procedure has the restrictions of the function or trigger that called it. */
  void runStatement(Instruction.Sql sql, ResultSink sink) {
    if (substatementKind != null) {
      ProgramRules.requireAllowedIn(substatementKind, sql.statement());
    }
    host.run(sql, sink);
  }

  /** Returns the value as {@link StoreConversion} takes it. */
  Object evaluate(Expression expression, Object... parameters) {
    session.audit().evaluates(expression.text());
    RowCollector result = new RowCollector();
    session
        .transactions()
        .withLockingReads(() ->
            engine.execute(session, expression.sql(), expression.query(), parameters, result));
    return result.rows().getFirst()[0];
  }
}
