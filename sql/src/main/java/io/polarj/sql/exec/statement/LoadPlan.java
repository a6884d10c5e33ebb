package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.load.FileSource;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.plan.estimate.Expectation;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** LOAD DATA: the plan of {@link LoadData#insert}, with its rows from a file. Never cached. */
public record LoadPlan(LoadData statement, InsertPlan insert, FileSource files)
    implements StatementPlan.Change {
  static CharacterSet charset(LoadData statement, Session session) {
    CharacterSet charset =
        Objects.requireNonNullElse(
            statement.charset(), session.variable(CharsetVariables.CHARACTER_SET_DATABASE));
    if (charset.minBytes() > 1) {
      throw SqlError.NOT_SUPPORTED_YET.with("LOAD DATA from a file in " + charset.sqlName());
    }
    return charset;
  }

  /** Gives the variables the type of a field, which the SET list is then bound with. */
  public static void declareVariables(LoadData statement, Session session) {
    CharacterSet charset = charset(statement, session);
    for (LoadData.Field field : statement.fields()) {
      if (field.variable()) {
        session
            .variables()
            .user(
                field.name(), variable(charset == CharacterSet.BINARY ? new byte[0] : "", charset));
      }
    }
  }

  static UserVariable variable(Object value, CharacterSet charset) {
    return new UserVariable(
        value, value instanceof String ? charset.defaultCollation() : null, false);
  }

  @Override
  public Basis basis() {
    return insert.basis();
  }

  /** A client sends its file only once. */
  @Override
  public Expectation expectation() {
    return null;
  }

  @Override
  public boolean changes(TableDef def) {
    return insert.changes(def);
  }

  @Override
  public boolean stores() {
    return insert.stores();
  }

  @Override
  public boolean modifiesWithoutKey() {
    return false;
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    try (InputStream file = files.open(statement.file())) {
      new LoadRun(statement, insert, file, execution).run(sink);
    } catch (IOException e) {
      throw SqlError.ERROR_ON_READ.with(statement.file(), e.getMessage());
    }
  }
}
