package io.polarj.sql.expr;

import io.polarj.sql.memory.Allocation;
import io.polarj.sql.spill.StatementMemory;
import io.polarj.sql.value.geometry.GeoJsonWriter;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.json.JsonText;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Counts the large strings that a statement computes. Each place in an expression has a slot for
 * its latest value. The slots of operands are released when their function returns, and the others
 * when the statement ends. Not thread-safe.
 */
@NullMarked
public final class LargeValues {
  /** Shorter values are not counted. Their number is bounded by the size of the statement. */
  private static final int MIN_LENGTH = 2048;

  /** A value has up to two bytes per character, and is copied when it is stored or sent. */
  private static final int BYTES_PER_CHARACTER = 3;

  /** Building or reading a value of this length takes about a millisecond. */
  private static final int LONG_STEP_LENGTH = 1 << 18;

  private record Slot(Object place, Allocation allocation) {}

  private final StatementMemory memory;
  private final List<Slot> stack = new ArrayList<>();
  private final IdentityHashMap<Object, Slot> byPlace = new IdentityHashMap<>();

  LargeValues(StatementMemory memory) {
    this.memory = memory;
  }

  /** Counts the results of a function, and releases what its evaluation has counted. */
  public static Expr counted(Expr function) {
    return (row, context) -> {
      int depth = context.largeValueCount();
      Object value = function.eval(row, context);
      if (context.largeValueCount() > depth) {
        context.largeValues().releaseFrom(depth);
      }
      expect(function, length(value), context);
      return value;
    };
  }

  /** Counts the tree that the enclosing {@link #counted} function may parse from an operand. */
  public static Expr parsedAsJson(Expr operand) {
    Object place = new Object();
    return (row, context) -> {
      Object value = operand.eval(row, context);
      if (value instanceof String text && text.length() >= MIN_LENGTH) {
        context.largeValues().hold(place, JsonText.treeBytes(text));
      } else if (value instanceof byte[] bytes
          && bytes.length >= MIN_LENGTH
          && Geometries.isValid(bytes)) {
        context.largeValues().hold(place, (long) GeoJsonWriter.MEMORY_FACTOR * bytes.length);
      }
      return value;
    };
  }

  /** Counts a string of that length before it is built. Throws if there is no memory for it. */
  public static void expect(Object place, long length, EvalContext context) {
    if (length >= LONG_STEP_LENGTH && context.settings() != null) {
      context.settings().beforeLongStep();
    }
    if (length >= MIN_LENGTH) {
      context.largeValues().hold(place, BYTES_PER_CHARACTER * length);
    }
  }

  /** Zero for anything but a string. */
  public static int length(@Nullable Object value) {
    return value instanceof String text
        ? text.length()
        : value instanceof byte[] bytes ? bytes.length : 0;
  }

  int count() {
    return stack.size();
  }

  private void hold(Object place, long bytes) {
    Slot slot = byPlace.get(place);
    if (slot == null) {
      slot = new Slot(place, memory.allocate());
      byPlace.put(place, slot);
      stack.add(slot);
    }
    slot.allocation().resize(bytes);
  }

  private void releaseFrom(int depth) {
    while (stack.size() > depth) {
      Slot slot = stack.removeLast();
      byPlace.remove(slot.place());
      slot.allocation().close();
    }
  }
}
