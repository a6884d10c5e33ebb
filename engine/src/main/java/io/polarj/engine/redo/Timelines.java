package io.polarj.engine.redo;

import io.polarj.engine.api.LogPosition;
import java.util.ArrayList;
import java.util.List;

/**
 * The history of a redo log. Every start of a primary begins a timeline with a random id, and its
 * first record names that id. Two logs that have the same timeline at an LSN are therefore
 * identical up to that LSN, even after a promotion, clone or restore has reused epochs and LSNs.
 *
 * @param entries oldest first; only the newest {@link #MAX_ENTRIES} are kept
 */
public record Timelines(List<Timeline> entries) {
  public static final int MAX_ENTRIES = 200;

  /** A timeline covers the redo from {@code forkLsn} to the fork of its successor. */
  public record Timeline(long id, long forkLsn) {}

  public Timelines {
    entries = List.copyOf(entries);
  }

  /** The history of a log without TIMELINE records. */
  public static Timelines initial(long databaseId) {
    return new Timelines(List.of(new Timeline(databaseId, 0)));
  }

  /**
   * Adds a timeline. It replaces one with the same fork, whose writer crashed before logging
   * anything. An older fork is a replay and changes nothing.
   */
  public Timelines fork(long id, long forkLsn) {
    if (forkLsn < current().forkLsn()) {
      return this;
    }
    List<Timeline> next = new ArrayList<>(upTo(forkLsn).entries);
    next.add(new Timeline(id, forkLsn));
    return new Timelines(next.subList(Math.max(0, next.size() - MAX_ENTRIES), next.size()));
  }

  /** The history of the redo below the LSN. */
  public Timelines upTo(long lsn) {
    return new Timelines(entries.stream().filter(timeline -> timeline.forkLsn() < lsn).toList());
  }

  /** Whether the redo that ends at the LSN precedes the first TIMELINE record, as format 1 does. */
  public boolean isInitial(long lsn) {
    return entries.getFirst().forkLsn() == 0 && idAt(lsn) == entries.getFirst().id();
  }

  public Timeline current() {
    return entries.getLast();
  }

  /** The timeline of the redo that ends at the LSN, or 0 if that is older than the history. */
  public long idAt(long lsn) {
    for (Timeline timeline : entries.reversed()) {
      if (timeline.forkLsn() < lsn) {
        return timeline.id();
      }
    }
    return 0;
  }

  /** Whether a position belongs to this history. The caller checks it against the log's end. */
  public boolean contains(LogPosition position) {
    return contains(position.timeline(), position.lsn());
  }

  public boolean contains(long timelineId, long lsn) {
    return timelineId != 0 && idAt(lsn) == timelineId;
  }

  /** The position of the redo that ends at the LSN. */
  public LogPosition positionAt(long lsn) {
    return new LogPosition(lsn, idAt(lsn));
  }
}
