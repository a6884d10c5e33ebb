package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Row;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.GroupedKeyPlan;
import io.polarj.sql.operator.KeyPlan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds the distinct values of the first columns of an index within a set of keys. Each value that
 * the set does not name costs one probe of the index. One thread, one scan.
 */
final class KeyGroups implements Supplier<GroupedKeyPlan.Group> {
  record Prefix(KeyLayout layout, Object[] values, KeyTree rest, Row entry)
      implements GroupedKeyPlan.Group {
    @Override
    public List<KeyRange> ranges(boolean withoutNulls) {
      KeyTree keys =
          withoutNulls ? KeyTree.and(rest, layout.column(values.length).isNotNull()) : rest;
      return keys.ranges(layout, values);
    }
  }

  private final KeyLayout layout;
  private final int columns;
  private final boolean reverse;
  private final KeyPlan.IndexProbe probe;
  private final Deque<Level> levels = new ArrayDeque<>();

  /** Null after the first call. */
  private Prefix root;

  /** The index holds the whole values of these columns. Without columns, there is one group. */
  KeyGroups(
      KeyLayout layout, KeyTree keys, int columns, boolean reverse, KeyPlan.IndexProbe probe) {
    this.layout = layout;
    this.columns = columns;
    this.reverse = reverse;
    this.probe = probe;
    this.root = new Prefix(layout, Execution.NO_ROW, keys, null);
  }

  @Override
  public Prefix get() {
    Prefix next = root;
    root = null;
    while (next == null || next.values.length < columns) {
      if (next != null) {
        levels.push(new Level(next));
      } else if (levels.isEmpty()) {
        return null;
      }
      next = levels.peek().next();
      if (next == null) {
        levels.pop();
      }
    }
    return next;
  }

  /** The values of the column that follows a prefix. */
  private final class Level {
    private final Object[] prefix;
    private final KeyColumn column;
    private final Deque<KeyTree.Segment> remaining;

    Level(Prefix parent) {
      prefix = parent.values;
      column = layout.column(prefix.length);
      List<KeyTree.Segment> segments = parent.rest.segments(column);
      remaining = new ArrayDeque<>(reverse ? segments.reversed() : segments);
    }

    Prefix next() {
      while (!remaining.isEmpty()) {
        KeyTree.Segment segment = remaining.pop();
        if (segment.point()) {
          return extended(segment.high().value(), segment, null);
        }
        Row row = probe.first(layout.range(prefix, segment.low(), segment.high()), reverse);
        if (row != null) {
          Object value = row.get(column.ordinal());
          remaining.push(
              reverse == column.descending()
                  ? new KeyTree.Segment(Cut.above(value), segment.high(), false, segment.rest())
                  : new KeyTree.Segment(segment.low(), Cut.below(value), false, segment.rest()));
          return extended(value, segment, segment.rest() == KeyTree.ALL ? row : null);
        }
      }
      return null;
    }

    private Prefix extended(Object value, KeyTree.Segment segment, Row entry) {
      return new Prefix(layout, KeyLayout.append(prefix, value), segment.rest(), entry);
    }
  }
}
