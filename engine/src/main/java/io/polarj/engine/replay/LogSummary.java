package io.polarj.engine.replay;

import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.redo.RedoReader;
import io.polarj.engine.redo.Timelines;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The state of a log at the end of a group, as its logical records describe it.
 *
 * @param endLsn the end of the group
 * @param stateLsn the start of the newest TRX_STATE group; no checkpoint may lie after it
 * @param nextTrxId from that record, or 0 before the first
 * @param commitMillis the time of the newest commit on the primary's clock, or 0
 */
public record LogSummary(
    long endLsn, Timelines timelines, long stateLsn, long nextTrxId, long commitMillis) {
  public static LogSummary at(Checkpoint checkpoint) {
    return new LogSummary(
        checkpoint.lsn(), checkpoint.timelines().upTo(checkpoint.lsn()), checkpoint.lsn(), 0, 0);
  }

  /** Reads the log from the checkpoint to its end. Writes nothing. */
  public static LogSummary scan(FileSystem fileSystem, Checkpoint checkpoint) throws IOException {
    LogModeMarker.requireAbsent(fileSystem);
    LogSummary summary = at(checkpoint);
    try (RedoReader reader =
        new RedoReader(fileSystem, checkpoint.redoFileBytes(), checkpoint.lsn())) {
      for (RedoGroup group; (group = reader.next(Long.MAX_VALUE)) != null; ) {
        summary = summary.after(group);
      }
      reader.checkEndIsPlausible();
    }
    return summary;
  }

  /** Takes over the log, as a new writer does, and reads it from the checkpoint to its end. */
  public static LogSummary recover(LogStore log, Checkpoint checkpoint) throws IOException {
    AtomicReference<LogSummary> end = new AtomicReference<>(at(checkpoint));
    log.recover(checkpoint.lsn(), group -> end.set(end.get().after(group))).close();
    return end.get();
  }

  /** Throws {@code Corruption} if the group is malformed or has an unknown record. */
  public LogSummary after(RedoGroup group) {
    var visitor =
        new RedoGroup.Visitor() {
          LogSummary summary =
              new LogSummary(group.endLsn(), timelines, stateLsn, nextTrxId, commitMillis);

          @Override
          public void logical(int type, byte[] payload) {
            summary =
                summary.with(LogicalType.of(type, group.startLsn()), group.startLsn(), payload);
          }

          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {}

          @Override
          public void structureChange(long indexId) {}
        };
    group.visit(visitor);
    return visitor.summary;
  }

  private LogSummary with(LogicalType type, long startLsn, byte[] payload) {
    return switch (type) {
      case TIMELINE ->
          new LogSummary(
              endLsn,
              timelines.fork(LogicalPayload.field(payload, 0), startLsn),
              stateLsn,
              nextTrxId,
              commitMillis);
      case TRX_STATE ->
          new LogSummary(
              endLsn, timelines, startLsn, LogicalPayload.field(payload, 0), commitMillis);
      case TRX_COMMIT ->
          new LogSummary(
              endLsn, timelines, stateLsn, nextTrxId, LogicalPayload.commitMillis(payload));
      default -> this;
    };
  }
}
