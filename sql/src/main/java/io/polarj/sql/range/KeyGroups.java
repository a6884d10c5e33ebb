package io.polarj.sql.range;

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
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Prefix(KeyLayout layout, Object[] values, KeyTree rest)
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

  /** There is at least one column, and the index holds their whole values. */
  KeyGroups(
      KeyLayout layout, KeyTree keys, int columns, boolean reverse, KeyPlan.IndexProbe probe) {
    this.layout = layout;
    this.columns = columns;
    this.reverse = reverse;
    this.probe = probe;
    levels.push(new Level(new Prefix(layout, Execution.NO_ROW, keys)));
  }

  @Override
  public GroupedKeyPlan.Group get() {
    while (!levels.isEmpty()) {
      Prefix next = levels.peek().next();
      if (next == null) {
        levels.pop();
      } else if (next.values.length == columns) {
        return next;
      } else {
        levels.push(new Level(next));
      }
    }
    return null;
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
          return extended(segment.high().value(), segment);
        }
        Row row = probe.first(layout.range(prefix, segment.low(), segment.high()), reverse);
        if (row != null) {
          Object value = row.get(column.ordinal());
          remaining.push(
              reverse == column.descending()
                  ? new KeyTree.Segment(Cut.above(value), segment.high(), false, segment.rest())
                  : new KeyTree.Segment(segment.low(), Cut.below(value), false, segment.rest()));
          return extended(value, segment);
        }
      }
      return null;
    }

    private Prefix extended(Object value, KeyTree.Segment segment) {
      return new Prefix(layout, KeyLayout.append(prefix, value), segment.rest());
    }
  }
}
