package io.polarj.backup.archive;

import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.ReadAhead;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Step;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.storage.RedoTail;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the archived redo of one history in order, from an LSN to its head. One thread. */
public final class ArchivedRedo {
  private final Repository repository;
  private final TimelineHead head;
  private final ArrayDeque<Segment> chain = new ArrayDeque<>();
  private final ArrayDeque<RedoGroup> groups = new ArrayDeque<>();
  private final List<Segment> segmentsRead = new ArrayList<>();
  private final Optional<Segment> missing;
  private final ReadAhead<Segment, byte[]> contents;
  private long lsn;

  public ArchivedRedo(Inventory inventory, TimelineHead head, long fromLsn) {
    RedoFormat.requireSupported(head.redoFormat(), head.key());
    this.repository = inventory.repository();
    this.head = head;
    lsn = fromLsn;
    long covered = fromLsn;
    long gapEnd = head.endLsn();
    for (Segment segment : inventory.segments()) {
      long end = usableEnd(segment);
      if (end <= covered || end <= segment.startLsn()) {
        continue;
      }
      if (segment.startLsn() > covered) {
        gapEnd = segment.startLsn();
        break;
      }
      chain.add(segment);
      covered = end;
    }
    contents = new ReadAhead<>(List.copyOf(chain), inventory::read);
    missing =
        covered >= head.endLsn()
            ? Optional.empty()
            : Optional.of(new Segment(head.timelines().idAt(covered + 1), covered, gapEnd));
  }

  /** A restored cluster can fork in the middle of a segment. Returns 0 for a foreign segment. */
  private long usableEnd(Segment segment) {
    long limit = head.endLsn();
    for (Timelines.Timeline timeline : head.timelines().entries().reversed()) {
      if (timeline.id() == segment.timeline()) {
        return Math.min(limit, segment.endLsn());
      }
      limit = Math.min(limit, timeline.forkLsn());
    }
    return 0;
  }

  /** The first range that no segment covers. */
  public Optional<Segment> missing() {
    return missing;
  }

  public List<Segment> segmentsRead() {
    return segmentsRead;
  }

  /** The error for the missing range. */
  public Optional<DamagedObjectException> gap() {
    return missing.map(range ->
        new DamagedObjectException(
            repository,
            range.key(),
            "is missing: the redo from LSN %d to %d was lost or never archived. Restore with --until %d, or with --backup ID"
                .formatted(range.startLsn(), range.endLsn(), range.startLsn())));
  }

  /** Visits the groups that end at or before the LSN. It must be the only read of this object. */
  public void forEachGroup(long toLsn, Step step, RedoTail.Sink visitor) throws IOException {
    for (long reached = lsn; reached < toLsn; ) {
      RedoGroup group = next();
      if (group.endLsn() <= toLsn) {
        visitor.accept(group);
      }
      step.advance(Math.min(group.endLsn(), toLsn) - reached);
      reached = group.endLsn();
    }
  }

  /** Returns null at the head. A gap or a damaged segment fails only the read that reaches it. */
  public RedoGroup next() throws IOException {
    while (groups.isEmpty() && !chain.isEmpty()) {
      Segment segment = chain.remove();
      long end = usableEnd(segment);
      RedoGroup.split(segment.startLsn(), contents.next()).stream()
          .filter(group -> group.startLsn() >= lsn && group.endLsn() <= end)
          .forEach(groups::add);
      lsn = end;
      segmentsRead.add(segment);
    }
    if (groups.isEmpty() && missing.isPresent()) {
      throw gap().orElseThrow();
    }
    return groups.poll();
  }
}
