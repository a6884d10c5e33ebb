package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.metadata.program.OutputFile;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;

/**
 * Assigns the values of a result, where text may be bytes and a TIMESTAMP is local time, to
 * variables.
 */
public final class ResultValues {
  private ResultValues() {}

  public static void assign(VariableTarget target, Object value, ColumnType type, Session session) {
    switch (target) {
      case VariableTarget.User user ->
          session
              .variables()
              .user(user.name(), UserVariable.of(StoreConversion.toVariable(value, type), type));
      case ProgramVariable variable ->
          session
              .programs()
              .assign(
                  variable,
                  StoreConversion.fromColumn(
                      value instanceof byte[] ? StoreConversion.toVariable(value, type) : value,
                      type.kind() == TypeKind.TIMESTAMP
                          ? MySqlTypes.temporal(TypeKind.DATETIME, type.scale())
                          : type));
      case VariableTarget.Caller _, OutputFile _ ->
          throw new IllegalArgumentException("not a variable");
    }
  }
}
