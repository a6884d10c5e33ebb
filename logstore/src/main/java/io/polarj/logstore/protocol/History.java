package io.polarj.logstore.protocol;

import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The epoch that wrote each part of the log. An epoch has one writer, which assigns each LSN once,
 * so a history determines the log's content: a batch from any source belongs to the log exactly if
 * the history {@link #contains} it.
 *
 * @param entries in ascending order of both fields. The last has no end.
 */
public record History(List<Entry> entries) {
  /** An epoch, which lasts until the start of the next entry. */
  public record Entry(long epoch, long startLsn) {}

  public History {
    entries = List.copyOf(entries);
    if (entries.isEmpty()) {
      throw new IllegalArgumentException("a history needs an entry");
    }
    Entry previous = new Entry(0, -1);
    for (Entry entry : entries) {
      if (entry.epoch <= previous.epoch || entry.startLsn <= previous.startLsn) {
        throw new IllegalArgumentException("a history is out of order: " + entries);
      }
      previous = entry;
    }
  }

  public static History of(long epoch, long startLsn) {
    return new History(List.of(new Entry(epoch, startLsn)));
  }

  /** All redo below this LSN has been released. */
  public long startLsn() {
    return entries.getFirst().startLsn;
  }

  public Entry last() {
    return entries.getLast();
  }

  /** The epoch of the batch that starts at the LSN, or 0 before the history's start. */
  public long epochAt(long lsn) {
    for (int i = entries.size() - 1; i >= 0; i--) {
      if (entries.get(i).startLsn <= lsn) {
        return entries.get(i).epoch;
      }
    }
    return 0;
  }

  public boolean contains(Batch batch) {
    return epochAt(batch.startLsn()) == batch.epoch();
  }

  /** Cuts the history at the LSN, and continues it with a new epoch. */
  public History fork(long epoch, long lsn) {
    List<Entry> next = new ArrayList<>(entries);
    next.removeIf(entry -> entry.startLsn >= lsn);
    next.add(new Entry(epoch, lsn));
    return new History(next);
  }

  /** Forgets the part below an LSN up to which the log has been released. */
  public History from(long lsn) {
    if (lsn <= startLsn()) {
      return this;
    }
    List<Entry> next = new ArrayList<>(entries);
    next.removeIf(entry -> entry.startLsn <= lsn);
    next.addFirst(new Entry(epochAt(lsn), lsn));
    return new History(next);
  }

  void writeTo(MessageWriter out) {
    Wire.putList(out, entries, (entry, to) -> to.putLong(entry.epoch).putLong(entry.startLsn));
  }

  static History readFrom(MessageReader in) {
    return new History(Wire.getList(in, from -> new Entry(from.getLong(), from.getLong())));
  }
}
