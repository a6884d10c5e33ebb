package io.polarj.engine.history;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.error.EngineException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The window's rows in the dictionary's tree. Thread-safe.
 *
 * <pre>
 * 'H' 0                                   see WindowState
 * 'H' 1 u64 generation, u64 first time    see HistoryPoint
 * </pre>
 */
@NullMarked
record HistoryRows(BTree tree) {
  private static final byte[] STATE = {'H', 0};
  private static final byte[] POINTS = {'H', 1};
  private static final int MAX_REMOVED_AT_ONCE = 1024;

  private static byte[] key(WindowState state, long micros) {
    ByteBuffer key = ByteBuffer.allocate(POINTS.length + 2 * Long.BYTES);
    return key.put(POINTS).putLong(state.generation()).putLong(micros).array();
  }

  private static <T> T decode(byte[] row, Function<ByteBuffer, T> decoder) {
    try {
      return decoder.apply(ByteBuffer.wrap(row));
    } catch (BufferUnderflowException e) {
      throw new EngineException.Corruption("dictionary: truncated row of the flashback window");
    }
  }

  WindowState state() {
    byte[] row = tree.get(STATE);
    return row == null ? WindowState.INITIAL : decode(row, WindowState::decode);
  }

  void put(WindowState state) {
    tree.put(STATE, state.encode());
  }

  void put(WindowState state, HistoryPoint point) {
    tree.put(key(state, point.times().first()), point.encode());
  }

  /** The last point that starts at or before a time, which must not be negative. */
  Optional<HistoryPoint> floor(WindowState state, long micros) {
    TreeCursor cursor = tree.descending(key(state, 0), key(state, micros + 1));
    return cursor.next()
        ? Optional.of(decode(cursor.value(), HistoryPoint::decode))
        : Optional.empty();
  }

  Optional<HistoryPoint> last(WindowState state) {
    return floor(state, Long.MAX_VALUE - 1);
  }

  /** The newest recorded time, or -1. */
  long lastMicros(WindowState state) {
    return last(state).map(point -> point.times().last()).orElse(-1L);
  }

  Optional<HistoryPoint> first(WindowState state) {
    return first(state, state.oldestMicros(), _ -> true);
  }

  /**
   * Finds, by bisection, the first point that reaches the time and passes a test. All points after
   * one that passes must pass too.
   */
  Optional<HistoryPoint> first(WindowState state, long micros, Predicate<HistoryPoint> test) {
    Optional<HistoryPoint> found = Optional.empty();
    long low = micros;
    long high = lastMicros(state);
    for (long probe = low; low <= high; probe = (low + high) >>> 1) {
      HistoryPoint point = floor(state, probe).orElse(null);
      if (point != null && point.times().last() >= micros && test.test(point)) {
        found = Optional.of(point);
        high = point.times().first() - 1;
      } else {
        low = Math.max(probe, point == null ? 0 : point.times().last()) + 1;
      }
    }
    return found;
  }

  long estimatePoints(WindowState state) {
    return tree.estimate(key(state, state.oldestMicros()), key(state, Long.MAX_VALUE));
  }

  /** Removes a batch of the points before the window. Returns whether more may remain. */
  boolean removeExpired(WindowState state) {
    long kept = floor(state, state.oldestMicros()).map(point -> point.times().first()).orElse(0L);
    List<byte[]> keys = new ArrayList<>();
    TreeCursor cursor = tree.ascending(POINTS, key(state, kept));
    while (keys.size() < MAX_REMOVED_AT_ONCE && cursor.next()) {
      keys.add(cursor.key());
    }
    if (!keys.isEmpty()) {
      tree.removeAll(keys, (_, _) -> true);
    }
    return keys.size() == MAX_REMOVED_AT_ONCE;
  }
}
