package io.polarj.sql.exec;

import io.polarj.engine.api.Engine;
import io.polarj.sql.dispatch.StatementExecutor;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.TestSessions;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** An engine with one session, which runs statements and captures their results. */
final class SqlFixture {
  /** The result of a statement. */
  static final class Outcome implements ResultSink {
    List<ResultColumn> columns = List.of();
    final List<List<Object>> rows = new ArrayList<>();
    long affected = -1;
    String info = "";
    private boolean ended;

    @Override
    public void columns(List<ResultColumn> newColumns) {
      columns = newColumns;
    }

    @Override
    public void row(Object[] values) {
      if (values.length != columns.size()) {
        throw new IllegalStateException(values.length + " values for " + columns);
      }
      List<Object> row = new ArrayList<>();
      for (Object value : values) {
        row.add(value instanceof byte[] b ? new String(b, StandardCharsets.UTF_8) : value);
      }
      rows.add(row);
    }

    @Override
    public void end() {
      ended = true;
    }

    @Override
    public void ok(long affectedRows, long lastInsertId, String text) {
      affected = affectedRows;
      info = text;
      ended = true;
    }

    boolean ended() {
      return ended;
    }

    /** Rows as text, values separated by | and rows by a space. */
    String text() {
      return rows.stream()
          .map(r -> r.stream().map(String::valueOf).collect(Collectors.joining("|")))
          .collect(Collectors.joining(" "));
    }
  }

  final Engine engine;
  final SqlEngine sql;
  final Session session;
  private final StatementExecutor executor;

  SqlFixture(Engine engine) {
    this.engine = engine;
    this.sql = new SqlEngine(engine, ServerInfo.NONE);
    if (!engine.catalog().schemaExists("test")) {
      engine.createSchema("test");
    }
    this.session = TestSessions.open(engine, /* readOnlyPort= */ false);
    this.executor = new StatementExecutor(sql, session);
  }

  Outcome run(String statement) {
    Outcome outcome = new Outcome();
    executor.execute(statement, outcome);
    if (!outcome.ended()) {
      throw new IllegalStateException("no end of " + statement);
    }
    return outcome;
  }

  void runAll(String... statements) {
    Arrays.stream(statements).forEach(this::run);
  }

  /** The rows of a query as text. */
  String query(String statement) {
    return run(statement).text();
  }

  Outcome execute(PreparedPlan plan, Object... parameters) {
    Outcome outcome = new Outcome();
    executor.execute(plan, parameters, outcome);
    return outcome;
  }

  PreparedPlan prepare(String statement) {
    return executor.prepare(statement);
  }
}
