package io.polarj.sql.metadata.variable;

/** The scope of a system variable. */
public enum VariableScope {
  GLOBAL,
  SESSION,
  /** Each session has its own value, initialized from the global value. */
  BOTH
}
