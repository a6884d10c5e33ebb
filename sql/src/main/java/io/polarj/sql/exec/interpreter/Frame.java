package io.polarj.sql.exec.interpreter;

import io.polarj.sql.context.Warnings;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.session.Session;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/** The state of one call of a stored program. */
final class Frame implements AutoCloseable {
  private static final long SLOT_BYTES = 16;

  final Program program;

  /** Null for a trigger or an event. */
  final Routine routine;

  final Object[] values;
  final BitSet assigned = new BitSet();
  private final Allocation memory;

  /** The handlers that are running, innermost first. */
  final Deque<Caught> caught = new ArrayDeque<>(2);

  /** The condition that activated a handler, and the diagnostics area at that time. */
  record Caught(Warnings.Entry condition, List<Warnings.Entry> area, long rowCount) {}

  Frame(Program program, Routine routine, Session session) {
    this.memory = session.memory().allocate(SLOT_BYTES * program.slots());
    this.program = program;
    this.routine = routine;
    this.values = new Object[program.slots()];
  }

  void assign(ProgramVariable variable, Object value, Session session) {
    int slot = variable.slot();
    if (assigned.get(slot)) {
      memory.add(-sizeOf(values[slot]));
    }
    values[slot] = null; // remains if the conversion fails, as in MySQL
    assigned.set(slot);
    Object converted = StoreConversion.toColumn(value, variable.column(), session, 1, false);
    memory.add(sizeOf(converted));
    values[slot] = converted;
  }

  private static long sizeOf(Object value) {
    return value == null ? 0 : HeapSize.of(value);
  }

  /** Releases the memory of the variables, whose values stay readable. */
  @Override
  public void close() {
    memory.close();
  }
}
