package io.polarj.engine.history;

import io.polarj.engine.trx.EndListener;
import io.polarj.engine.trx.ReadView;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the ends of transactions into points, and queues those until they are stored. It makes
 * their times rise strictly with their LSNs, so every time selects a prefix of the log.
 * Thread-safe.
 */
@NullMarked
final class CommitJournal implements EndListener {
  /** The journal is sealed at least this often. */
  static final Duration INTERVAL = Duration.ofMillis(500);

  /** Keeps a point within its leaf, and quick to decode. */
  private static final int MAX_POINT_ENDS = 256;

  /** Further points are dropped, which leaves a gap in the history. */
  private static final int MAX_QUEUED_POINTS = 1024;

  static final int CAPACITY = MAX_POINT_ENDS * MAX_QUEUED_POINTS;

  /** A burst of commits can run this far ahead of a correct clock. */
  private static final long MAX_LEAD_MICROS = 1000;

  private final LongSupplier clock;
  private final Deque<HistoryPoint> queue = new ArrayDeque<>();

  // The open point.
  private List<TimedEnd> ends = new ArrayList<>();
  private Map<Long, Long> undoBytes = new HashMap<>();
  private ReadView base;
  private long bytesBefore;
  private long firstMicros;
  private long lastMicros;

  private volatile @Nullable TimeRange repeated;

  CommitJournal(LongSupplier clock, long firstMicros, ReadView base, long bytesBefore) {
    this.clock = clock;
    this.firstMicros = firstMicros;
    this.lastMicros = firstMicros - 1;
    this.base = base;
    this.bytesBefore = bytesBefore;
  }

  @Override
  public long nowMicros() {
    return clock.getAsLong();
  }

  @Override
  public synchronized void ended(TimedEnd end, Map<Long, Long> bytes) {
    lastMicros = Math.max(lastMicros + 1, end.micros());
    if (lastMicros - end.micros() > MAX_LEAD_MICROS) {
      checkClock(nowMicros()); // The transaction's own reading may only have been delayed.
    }
    ends.add(new TimedEnd(end.trxId(), end.lsn(), lastMicros));
    bytes.forEach((tableId, count) -> undoBytes.merge(tableId, count, Long::sum));
    if (ends.size() == MAX_POINT_ENDS) {
      closePoint();
    }
  }

  /** Queues everything up to now. Later ends get later times. */
  synchronized void seal() {
    long now = nowMicros();
    checkClock(now);
    lastMicros = Math.max(lastMicros, now);
    if (lastMicros >= firstMicros) {
      closePoint();
    }
  }

  /** The clock may have stepped back up to an interval before this reading. */
  private void checkClock(long now) {
    if (lastMicros - now > MAX_LEAD_MICROS) {
      TimeRange range = new TimeRange(now - Micros.of(INTERVAL), lastMicros);
      TimeRange earlier = repeated;
      repeated = earlier == null ? range : earlier.span(range);
    }
  }

  private void closePoint() {
    HistoryPoint point =
        new HistoryPoint(
            new TimeRange(firstMicros, lastMicros), base, ends, bytesBefore, undoBytes);
    if (queue.size() < MAX_QUEUED_POINTS) {
      queue.addLast(point);
    }
    ends = new ArrayList<>();
    undoBytes = new HashMap<>();
    base = point.lastView();
    bytesBefore = point.bytesAfter();
    firstMicros = lastMicros + 1;
  }

  /** The running total of undo, up to the last seal at least. */
  synchronized long totalBytes() {
    return bytesBefore;
  }

  synchronized List<HistoryPoint> queued() {
    return List.copyOf(queue);
  }

  synchronized void removeFirst() {
    queue.removeFirst();
  }

  synchronized void prepend(List<HistoryPoint> earlier) {
    earlier.reversed().forEach(queue::addFirst);
  }

  /** The times that the clock has repeated and that are not stored as such. */
  Optional<TimeRange> repeated() {
    return Optional.ofNullable(repeated);
  }

  synchronized void forgetRepeated(TimeRange stored) {
    if (stored.equals(repeated)) {
      repeated = null;
    }
  }
}
