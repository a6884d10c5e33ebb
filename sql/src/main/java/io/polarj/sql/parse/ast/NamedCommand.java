package io.polarj.sql.parse.ast;

import java.util.List;

/** PREPARE, EXECUTE and DEALLOCATE PREPARE. Names are in lower case. */
public sealed interface NamedCommand extends Statement.Command {
  /** {@code source} is the statement's text, or the name of the user variable that holds it. */
  record Prepare(String name, String source, boolean fromVariable) implements NamedCommand {}

  record Execute(String name, List<String> variables) implements NamedCommand {}

  record Deallocate(String name) implements NamedCommand {}
}
