package io.polarj.sql.parse.ast;

import io.polarj.sql.metadata.program.ProgramVariable;
import java.util.List;

/** A statement in the body of a stored program. Blocks, loops and cursors have numeric ids. */
public sealed interface Instruction {
  /** An ordinary statement, whose plan is cached under {@code planKey}. */
  record Sql(Outline outline, String planKey, Statement statement) implements Instruction {
    public String text() {
      return outline.text();
    }
  }

  record Sequence(List<Instruction> instructions) implements Instruction {}

  /** BEGIN ... END. The handlers cover the body, but not the initialization of the variables. */
  record Block(
      int id,
      Instruction initialization,
      List<Integer> cursors,
      List<Handler> handlers,
      Instruction body)
      implements Instruction {}

  /** SET, or the initialization of a variable. A null value is NULL. */
  record Assign(ProgramVariable variable, Expression value) implements Instruction {}

  /**
   * IF or CASE. The first selector that is not NULL gives the index of a branch. A CASE may lack
   * {@code otherwise}.
   */
  record Choice(List<Expression> selectors, List<Instruction> branches, Instruction otherwise)
      implements Instruction {}

  /** LOOP, WHILE or REPEAT. It continues while the conditions that it has yield 1. */
  record Loop(int id, Expression before, Instruction body, Expression after)
      implements Instruction {}

  /** LEAVE or ITERATE. */
  record Jump(int target, boolean iterate) implements Instruction {}

  record Return(Expression value) implements Instruction {}

  record Open(int cursor, Sql query) implements Instruction {}

  record Fetch(int cursor, List<ProgramVariable> targets) implements Instruction {}

  record Close(int cursor) implements Instruction {}

  record Handler(Condition condition, boolean exits, Instruction body) {}

  /**
   * The errors or warnings that a handler catches. {@code value} is an error code, a SQLSTATE or
   * empty.
   */
  record Condition(Kind kind, String value) {
    public enum Kind {
      ERROR_CODE,
      SQLSTATE,
      SQLEXCEPTION,
      NOT_FOUND,
      SQLWARNING
    }

    /** In one block, the handler with the lowest value wins, and then the one declared first. */
    public int precedence() {
      return switch (kind) {
        case ERROR_CODE -> 0;
        case SQLSTATE -> 1;
        case SQLEXCEPTION, NOT_FOUND, SQLWARNING -> 2;
      };
    }
  }
}
