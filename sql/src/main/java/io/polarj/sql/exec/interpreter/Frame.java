package io.polarj.sql.exec.interpreter;

import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.Warnings;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/** The state of one call of a stored program. */
final class Frame {
  final Program program;

  /** Null for a trigger or an event. */
  final Routine routine;

  final Object[] values;
  final BitSet assigned = new BitSet();

  /** The handlers that are running, innermost first. */
  final Deque<Caught> caught = new ArrayDeque<>(2);

  /** The condition that activated a handler, and the diagnostics area at that time. */
  record Caught(Warnings.Entry condition, List<Warnings.Entry> area, long rowCount) {}

  Frame(Program program, Routine routine) {
    this.program = program;
    this.routine = routine;
    this.values = new Object[program.slots()];
  }

  void assign(ProgramVariable variable, Object value, Session session) {
    values[variable.slot()] = null; // remains if the conversion fails, as in MySQL
    assigned.set(variable.slot());
    values[variable.slot()] = StoreConversion.toColumn(value, variable.column(), session, 1, false);
  }
}
