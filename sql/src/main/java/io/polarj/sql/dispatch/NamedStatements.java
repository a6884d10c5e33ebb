package io.polarj.sql.dispatch;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import io.polarj.sql.session.monitor.PreparedSource;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.transfer.SessionState;
import io.polarj.sql.value.charset.TextCodec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The statements that a session has created with PREPARE. */
final class NamedStatements implements SessionState.Part, PreparedSource {
  private final StatementExecutor executor;
  private final StatementPreparer preparer;
  private final Session session;
  private final Allocation names;
  private final Map<String, DeferredPlan> statements = new ConcurrentHashMap<>();

  NamedStatements(StatementExecutor executor, StatementPreparer preparer, Session session) {
    this.preparer = preparer;
    this.executor = executor;
    this.session = session;
    this.names = session.memory().allocate();
    session.statistics().addPreparedSource(this);
  }

  @Override
  public int count() {
    return statements.size();
  }

  @Override
  public List<Statement> list() {
    return statements.entrySet().stream()
        .map(named -> new Statement(0, named.getKey(), named.getValue().sql()))
        .toList();
  }

  void run(NamedCommand command, ResultSink sink) {
    switch (command) {
      case NamedCommand.Prepare prepare -> {
        prepare(prepare);
        session.tracker().stateChanged();
        sink.ok(0, 0, "");
      }
      case NamedCommand.Execute execute ->
          execute(
              require(execute.name(), "EXECUTE").get(session, preparer::prepare),
              execute.variables(),
              sink);
      case NamedCommand.Deallocate deallocate -> {
        require(deallocate.name(), "DEALLOCATE PREPARE");
        remove(deallocate.name());
        session.tracker().stateChanged();
        sink.ok(0, 0, "");
      }
    }
  }

  private void execute(PreparedPlan prepared, List<String> variables, ResultSink sink) {
    Object[] values =
        variables.stream().map(variable -> session.variables().user(variable).value()).toArray();
    session.statement().text(prepared.sql());
    executor.engine().requireNumericCounts(prepared, values);
    if (prepared.statement() instanceof ProgramCommand.Call call
        && prepared.parameterCount() == values.length) {
      session
          .database()
          .runIn(
              prepared.schema(),
              () ->
                  executor.run(
                      prepared.sql(),
                      call.returningTo(variables),
                      prepared.outline(),
                      values,
                      sink));
    } else {
      executor.run(prepared, values, sink);
    }
  }

  private void prepare(NamedCommand.Prepare command) {
    remove(command.name());
    DeferredPlan.requireRoom(session);
    Object text =
        command.fromVariable()
            ? session.variables().user(command.source()).value()
            : command.source();
    String sql =
        text instanceof byte[] bytes
            ? TextCodec.of(session.variable(CharsetVariables.CHARACTER_SET_CLIENT)).decode(bytes)
            : Objects.toString(text, "NULL");
    PreparedPlan prepared = preparer.prepare(sql);
    if (prepared.statement() instanceof NamedCommand) {
      throw SqlError.UNSUPPORTED_PS.with();
    }
    put(command.name(), new DeferredPlan(prepared, session));
    session.changed(StateKey.Kind.NAMED_STATEMENT.key(command.name()));
  }

  private void put(String name, DeferredPlan statement) {
    try {
      names.add(nameBytes(name));
    } catch (SqlException e) {
      statement.close();
      throw e;
    }
    statements.put(name, statement);
  }

  private void discard(String name) {
    DeferredPlan statement = statements.remove(name);
    if (statement != null) {
      statement.close();
      names.add(-nameBytes(name));
    }
  }

  private long nameBytes(String name) {
    return session.stateBytes(HeapSize.of(name));
  }

  private void remove(String name) {
    if (statements.containsKey(name)) {
      discard(name);
      session.changed(StateKey.Kind.NAMED_STATEMENT.key(name));
    }
  }

  private DeferredPlan require(String name, String verb) {
    DeferredPlan prepared = statements.get(name);
    if (prepared == null) {
      throw SqlError.UNKNOWN_STMT_HANDLER.with(name, verb);
    }
    return prepared;
  }

  void clear() {
    List.copyOf(statements.keySet()).forEach(this::remove);
  }

  @Override
  public byte[] encode(String name) {
    DeferredPlan statement = statements.get(name);
    return statement == null ? null : statement.write(new StateWriter()).toBytes();
  }

  @Override
  public void restore(String name, byte[] value) {
    discard(name);
    if (value != null) {
      put(name, new DeferredPlan(new StateReader(value), session));
    }
  }
}
