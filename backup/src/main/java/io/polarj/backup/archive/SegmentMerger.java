package io.polarj.backup.archive;

import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.ReadAhead;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Workers;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces runs of small segments by one, so that the number of objects follows the amount of redo
 * and not the age of the archive. One thread.
 *
 * <p>It takes no lock and may be interrupted, because it deletes a segment only after reading back
 * a longer one that covers it. {@link Segment#forEach} and {@link SegmentReader} hide the change
 * from concurrent commands. A prune that removes the longer segment needs none of its parts.
 */
public final class SegmentMerger {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentMerger.class);

  private final Repository repository;
  private final int maxSegmentsPerPass;

  /** Where the next pass begins, if the last one did not reach the end. */
  private long resumeLsn;

  public SegmentMerger(Repository repository, int maxSegmentsPerPass) {
    this.repository = repository;
    this.maxSegmentsPerPass = maxSegmentsPerPass;
  }

  /** Makes one pass over the timelines of a history. Returns the number of deleted segments. */
  public int run(Timelines history) throws IOException {
    List<List<Segment>> runs = new ArrayList<>();
    nextBatch(history).stream()
        .collect(Collectors.groupingBy(Segment::timeline))
        .values()
        .forEach(segments -> runs.addAll(runsOf(segments)));
    List<Segment> replaced = new ArrayList<>();
    for (List<Segment> run : runs) {
      try {
        replaced.addAll(merge(run));
      } catch (DamagedObjectException e) {
        LOG.warn("some segments of the redo archive were not merged: {}", e.getMessage());
      }
    }
    if (!replaced.isEmpty()) {
      Segment.announceMerge(repository);
      Workers.forEach(replaced, segment -> repository.store().delete(segment.key()));
    }
    return replaced.size();
  }

  private SortedSet<Segment> nextBatch(Timelines history) throws IOException {
    Set<Long> timelines =
        history.entries().stream().map(Timelines.Timeline::id).collect(Collectors.toSet());
    TreeSet<Segment> batch = new TreeSet<>(Segment.ORDER);
    Segment.forEach(
        repository,
        segment -> {
          if (segment.startLsn() >= resumeLsn && timelines.contains(segment.timeline())) {
            batch.add(segment);
            if (batch.size() > maxSegmentsPerPass) {
              batch.pollLast();
            }
          }
        });
    resumeLsn = batch.size() == maxSegmentsPerPass ? batch.last().startLsn() + 1 : 0;
    return batch;
  }

  /**
   * Splits one timeline's ordered segments into runs without gaps. The remains of an interrupted
   * merge form a run of their own, so a target that refuses deletions gets no further copies.
   */
  private static List<List<Segment>> runsOf(List<Segment> segments) {
    List<List<Segment>> runs = new ArrayList<>();
    long endLsn = 0;
    for (Segment segment : segments) {
      if (segment.startLsn() > endLsn
          || (segment.endLsn() > endLsn && !mayExtend(runs.getLast(), segment))) {
        runs.add(new ArrayList<>());
      }
      runs.getLast().add(segment);
      endLsn = Math.max(endLsn, segment.endLsn());
    }
    return runs.stream().filter(run -> run.size() > 1).toList();
  }

  private static boolean mayExtend(List<Segment> run, Segment next) {
    return next.endLsn() - run.getFirst().startLsn() <= Segment.TARGET_BYTES
        && (run.size() == 1 || !run.getFirst().covers(run.getLast()));
  }

  /** Returns the segments that are now redundant. */
  private List<Segment> merge(List<Segment> run) throws IOException {
    Segment first = run.getFirst();
    long endLsn = run.stream().mapToLong(Segment::endLsn).max().orElseThrow();
    Segment merged = new Segment(first.timeline(), first.startLsn(), endLsn);
    if (!merged.equals(first)) {
      ByteBuffer groups = ByteBuffer.allocate(merged.offsetOf(endLsn));
      ReadAhead<Segment, byte[]> parts = new ReadAhead<>(run, part -> repository.read(part.key()));
      for (Segment part : run) {
        groups.put(merged.offsetOf(part.startLsn()), parts.next());
      }
      repository.write(merged.key(), groups.array());
    }
    repository.verify(merged.key());
    return run.stream().filter(part -> !part.equals(merged)).toList();
  }
}
