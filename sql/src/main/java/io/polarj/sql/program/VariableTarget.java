package io.polarj.sql.program;

/** The destination of a value from SELECT ... INTO, an OUT parameter or GET DIAGNOSTICS. */
public sealed interface VariableTarget
    permits OutputFile, ProgramVariable, VariableTarget.User, VariableTarget.Caller {
  record User(String name) implements VariableTarget {}

  /** The code that runs the statement. If it {@code stores} the value, strict mode applies. */
  record Caller(boolean stores) implements VariableTarget {}
}
