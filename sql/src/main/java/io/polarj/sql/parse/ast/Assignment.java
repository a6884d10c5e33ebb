package io.polarj.sql.parse.ast;

import io.polarj.sql.metadata.variable.VariableScope;

/** One element of a SET statement. */
public sealed interface Assignment {
  record ToUserVariable(String name, Expression value) implements Assignment {}

  /** {@link VariableScope#BOTH} stands for {@code @@name} or SET TRANSACTION without a scope. */
  record ToSystemVariable(String name, VariableScope scope, Value value) implements Assignment {}

  /** SET PERSIST or, with {@code atStartOnly}, SET PERSIST_ONLY. */
  record Persist(String name, boolean atStartOnly, Value value) implements Assignment {}

  /** SET NAMES. Null means DEFAULT. */
  record Names(String charset, String collation) implements Assignment {}

  /** SET CHARACTER SET. Null means DEFAULT. */
  record ClientCharset(String charset) implements Assignment {}

  /** The right side of an assignment to a system variable. */
  sealed interface Value {}

  record Default() implements Value {}

  record Literal(Object value) implements Value {}

  /** A bare name, such as ON, which stands for itself. */
  record Word(String text) implements Value {}

  record Computed(Expression expression) implements Value {}
}
