package io.polarj.sql.parse.ast;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Tells the parser which names are variables of a stored program. A variable hides a column. */
public interface VariableResolver {
  /** Returns the variable with this simple or qualified name, or null. */
  ProgramVariable variable(List<String> name);

  /** Receives each item of a FROM clause. Only a stored program has a use for them. */
  default void tableParsed(SqlNode item) {}

  /** Receives each statement of the generated parser, also one that evaluates an expression. */
  default void statementParsed(Statement statement) {}

  /** Replaces a name by the variable that it refers to, if any. */
  default SqlNode resolve(SqlNode expression) {
    ProgramVariable variable =
        expression instanceof SqlIdentifier name ? variable(name.names) : null;
    return variable == null
        ? expression
        : new ProgramOperator.Read(variable).createCall(expression.getParserPosition());
  }

  default ProgramVariable requireVariable(String name) {
    ProgramVariable variable = variable(List.of(name));
    if (variable == null) {
      throw SqlError.SP_UNDECLARED_VAR.with(name);
    }
    return variable;
  }

  /** A variable in LIMIT or OFFSET. */
  default SqlNode rowCount(SqlIdentifier name) {
    if (!MySqlTypes.isInteger(requireVariable(name.getSimple()).type())) {
      throw SqlError.SPVAR_NONINTEGER_TYPE.with(name.getSimple());
    }
    return resolve(name);
  }
}
