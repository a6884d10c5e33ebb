package io.polarj.engine.history;

import io.polarj.engine.codec.ByteSink;
import io.polarj.engine.codec.Varint;
import io.polarj.engine.trx.EndListener.TimedEnd;
import io.polarj.engine.trx.ReadView;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * A read view and the transactions that ended after it, which give the exact view at every time of
 * a short range. Immutable. All stored numbers are {@link Varint}s:
 *
 * <pre>
 * first time, last time, bytes before
 * the base's LSN and next id, count, {next id - active id}
 * count, {zigzag of id - next id, LSN - previous LSN, time - previous time}
 * count, {table id, bytes}
 * </pre>
 *
 * @param ends with ascending LSNs and times
 * @param bytesBefore a running total of the undo of all earlier points
 * @param undoBytes the undo of {@code ends}, by table id
 */
@NullMarked
record HistoryPoint(
    TimeRange times,
    ReadView base,
    List<TimedEnd> ends,
    long bytesBefore,
    Map<Long, Long> undoBytes) {

  ReadView viewAt(long micros) {
    long lsn = base.lsn();
    long[] ids = new long[ends.size()];
    int count = 0;
    for (; count < ids.length && ends.get(count).micros() <= micros; count++) {
      ids[count] = ends.get(count).trxId();
      lsn = ends.get(count).lsn();
    }
    return base.after(lsn, Arrays.copyOf(ids, count));
  }

  ReadView lastView() {
    return viewAt(times.last());
  }

  long lastLsn() {
    return ends.isEmpty() ? base.lsn() : ends.getLast().lsn();
  }

  /** The first time whose view has reached an LSN of at most {@link #lastLsn}. */
  long timeOf(long lsn) {
    return lsn <= base.lsn()
        ? times.first()
        : ends.stream().filter(end -> end.lsn() >= lsn).findFirst().orElseThrow().micros();
  }

  long bytes() {
    return undoBytes.values().stream().mapToLong(Long::longValue).sum();
  }

  long bytesAfter() {
    return bytesBefore + bytes();
  }

  /** Joins two adjacent points without ends, so that an idle database adds no rows. */
  HistoryPoint absorbIfIdle(HistoryPoint previous) {
    return ends.isEmpty()
            && previous.ends.isEmpty()
            && previous.base.lsn() == base.lsn()
            && previous.times.last() + 1 == times.first()
        ? new HistoryPoint(times.span(previous.times), base, ends, bytesBefore, undoBytes)
        : this;
  }

  byte[] encode() {
    ByteSink out = new ByteSink(Long.BYTES * (8 + ends.size()));
    LongStream.of(times.first(), times.last(), bytesBefore, base.lsn(), base.nextId())
        .forEach(out::putVarint);
    out.putVarint(base.activeIds().length);
    LongStream.of(base.activeIds()).forEach(id -> out.putVarint(base.nextId() - id));
    out.putVarint(ends.size());
    TimedEnd previous = new TimedEnd(0, base.lsn(), times.first());
    for (TimedEnd end : ends) {
      long offset = end.trxId() - base.nextId();
      out.putVarint((offset << 1) ^ (offset >> 63));
      out.putVarint(end.lsn() - previous.lsn());
      out.putVarint(end.micros() - previous.micros());
      previous = end;
    }
    out.putVarint(undoBytes.size());
    undoBytes.forEach((tableId, bytes) -> {
      out.putVarint(tableId);
      out.putVarint(bytes);
    });
    return out.toArray();
  }

  static HistoryPoint decode(ByteBuffer in) {
    TimeRange times = new TimeRange(Varint.get(in), Varint.get(in));
    long bytesBefore = Varint.get(in);
    long lsn = Varint.get(in);
    long nextId = Varint.get(in);
    long[] activeIds = new long[Varint.get(in, in.remaining())];
    Arrays.setAll(activeIds, _ -> nextId - Varint.get(in));
    ReadView base = new ReadView(lsn, nextId, activeIds);
    TimedEnd[] ends = new TimedEnd[Varint.get(in, in.remaining())];
    long micros = times.first();
    for (int i = 0; i < ends.length; i++) {
      long zigzag = Varint.get(in);
      lsn += Varint.get(in);
      micros += Varint.get(in);
      ends[i] = new TimedEnd(nextId + ((zigzag >>> 1) ^ -(zigzag & 1)), lsn, micros);
    }
    Map<Long, Long> undoBytes = new HashMap<>();
    for (int left = Varint.get(in, in.remaining()); left > 0; left--) {
      undoBytes.put(Varint.get(in), Varint.get(in));
    }
    return new HistoryPoint(times, base, Arrays.asList(ends), bytesBefore, undoBytes);
  }
}
