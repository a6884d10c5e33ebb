package io.polarj.engine.recovery;

import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.buffer.PageSource;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.page.PageId;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recovery's first step: reads the log from the checkpoint to its end, for the page source and the
 * listener. A promoted node skips the redo that its replica has {@linkplain AppliedRedo applied},
 * of which the listener receives only the summary.
 */
public final class RedoScan {

  private final PageSource pages;
  private final Tablespaces tablespaces;
  private final InheritedPages inherited;
  private final PendingRedo pending;
  private final LogicalListener listener;
  private final Map<Integer, Boolean> spaces = new HashMap<>();
  private final Set<Integer> missing = new TreeSet<>();
  private final Set<Integer> absent = new TreeSet<>();
  private final Set<Integer> lost = new TreeSet<>();
  private final Set<Integer> dropped = new TreeSet<>();
  private Timelines timelines;
  private long scannedLsn;
  private long groups;
  private long adoptedBytes;
  private Duration time = Duration.ZERO;

  public RedoScan(
      PageSource pages, PendingRedo pending, InheritedPages inherited, LogicalListener listener) {
    this.pages = pages;
    this.tablespaces = pages.tablespaces();
    this.pending = pending;
    this.inherited = inherited;
    this.listener = listener;
  }

  /** {@code cached} is a part of this log that a replica has in memory, or null. */
  public LogStore.Tail run(LogStore log, Checkpoint checkpoint, AppliedRedo cached)
      throws IOException {
    long startNanos = System.nanoTime();
    timelines = checkpoint.timelines();
    scannedLsn = checkpoint.lsn();
    if (cached != null && pages.recoversFromPendingRedo()) {
      adopt(cached.handOver(pending, scannedLsn));
    } else if (cached != null) {
      cached.forEachGroup(
          scannedLsn,
          group -> {
            if (group.startLsn() == scannedLsn) {
              add(group);
            }
          });
    }
    LogStore.Tail tail = log.recover(scannedLsn, this::add);
    time = Duration.ofNanos(System.nanoTime() - startNanos);
    return tail;
  }

  /** The records come first, because a file's creation precedes all its changes. */
  private void adopt(AppliedRedo.Summary summary) {
    for (AppliedRedo.Logical record : summary.records()) {
      track(record.type(), record.startLsn(), record.payload());
      listener.logical(record.startLsn(), record.endLsn(), record.type().code(), record.payload());
    }
    summary.lastChanges().forEach(this::checkFile);
    adoptedBytes = summary.endLsn() - scannedLsn;
    scannedLsn = summary.endLsn();
  }

  public ScanCost cost() {
    return new ScanCost(time, groups, adoptedBytes);
  }

  /** Completes the scan, and returns the history up to the end of the log. */
  public Timelines finish() {
    restoreMissingFiles();
    absent.forEach(pending::dropSpace);
    return timelines;
  }

  private void track(LogicalType type, long startLsn, byte[] payload) {
    if (type == LogicalType.TIMELINE) {
      timelines = timelines.fork(LogicalPayload.field(payload, 0), startLsn);
    } else if (type == LogicalType.FILE_CREATE) {
      int spaceId = LogicalPayload.spaceId(payload);
      spaces.put(spaceId, true);
      if (!tablespaces.exists(spaceId)) {
        missing.add(spaceId);
      }
    } else if (type == LogicalType.FILE_DROP) {
      int spaceId = LogicalPayload.spaceId(payload);
      spaces.remove(spaceId);
      dropped.add(spaceId);
      if (missing.remove(spaceId)) {
        absent.add(spaceId);
      }
    }
  }

  /** A file that was created after the checkpoint can be rebuilt from redo; an older one cannot. */
  private void restoreMissingFiles() {
    lost.removeAll(dropped);
    if (!lost.isEmpty()) {
      throw new EngineException.Corruption(
          "redo has changes for the missing files "
              + lost.stream().map(Tablespaces::path).toList()
              + "; put them back, or restore the database from a backup");
    }
    missing.forEach(tablespaces::create);
  }

  private void add(RedoGroup group) {
    pages.recover(group, pending, inherited);
    scannedLsn = group.endLsn();
    groups++;
    examine(group);
  }

  private void checkFile(int spaceId, long lsn) {
    if (!spaces.computeIfAbsent(spaceId, tablespaces::exists)) {
      absent.add(spaceId);
      if (!timelines.isInitial(lsn)) { // Format 1 has no FILE_DROP.
        lost.add(spaceId);
      }
    }
  }

  private void examine(RedoGroup group) {
    group.visit(
        new RedoGroup.Visitor() {
          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {
            checkFile(PageId.space(pageId), group.endLsn());
          }

          @Override
          public void logical(int type, byte[] payload) {
            track(LogicalType.of(type, group.startLsn()), group.startLsn(), payload);
            listener.logical(group.startLsn(), group.endLsn(), type, payload);
          }

          @Override
          public void structureChange(long indexId) {
            // There are no readers during the scan.
          }
        });
  }
}
