package io.polarj.sql.exec.interpreter;

import io.polarj.sql.parse.ast.Instruction;
import io.polarj.sql.session.result.ResultSink;

/** The executor, as the interpreter uses it. */
public interface StatementHost {
  /** Runs the work as one statement, which ends an autocommit transaction and records its error. */
  void asStatement(String text, Runnable work);

  /** Authorizes and runs a syntax tree within {@link #asStatement}. */
  void run(Instruction.Sql sql, ResultSink sink);
}
