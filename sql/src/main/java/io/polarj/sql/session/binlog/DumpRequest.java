package io.polarj.sql.session.binlog;

import io.polarj.engine.api.BinlogFile;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.value.gtid.GtidSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Where a consumer wants to begin.
 *
 * @param file empty for the oldest file, or with {@code executed} for the first one that it needs
 * @param executed the transactions to leave out; null in a request by position
 */
public record DumpRequest(String file, long offset, GtidSet executed) {
  private static final int MAX_QUOTED_LENGTH = 300;

  /** Whether the consumer has seen more than these files hold, as it can on a node that lags. */
  public boolean isAheadOf(List<BinlogFile> files) {
    BinlogFile last = files.getLast();
    return !unknownTransactions(last).isEmpty()
        || (named(files) == null
            ? baseName().compareTo(last.name()) > 0
            : offset > named(files).sizeBytes());
  }

  /** The file to begin with. Throws error 1236 unless the log can continue the consumer's state. */
  public BinlogFile start(List<BinlogFile> files) {
    GtidSet unknown = unknownTransactions(files.getLast());
    if (!unknown.isEmpty()) {
      throw ReplicationError.SOURCE_FATAL_ERROR_READING_BINLOG.with(
          "Replica has more GTIDs than the source has, as after a restore or a forced promotion. Take a new snapshot. The source lacks "
              + quoted(unknown));
    }
    if (executed != null && file.isEmpty()) {
      return files.reversed().stream()
          .filter(each -> executed.containsAll(GtidSet.ofCounts(each.previous())))
          .findFirst()
          .orElseThrow(() ->
              ReplicationError.SOURCE_FATAL_ERROR_READING_BINLOG.with(
                  "Cannot replicate because the source purged required binary logs. Take a new snapshot. The missing transactions are "
                      + quoted(GtidSet.ofCounts(files.getFirst().previous()).minus(executed))));
    }
    BinlogFile start = file.isEmpty() ? files.getFirst() : named(files);
    if (start == null) {
      throw ReplicationError.SOURCE_FATAL_ERROR_READING_BINLOG.with(
          "Could not find first log file name in binary log index file");
    }
    if (offset < BinlogFile.FIRST_EVENT || offset > start.sizeBytes()) {
      throw ReplicationError.SOURCE_FATAL_ERROR_READING_BINLOG.with(
          "Client requested source to start replication from position "
              + (offset < BinlogFile.FIRST_EVENT ? "< 4" : "> file size"));
    }
    return start;
  }

  public long startOffset() {
    return executed != null && file.isEmpty() ? BinlogFile.FIRST_EVENT : offset;
  }

  /** The consumer's transactions that claim to come from this log, which does not have them. */
  private GtidSet unknownTransactions(BinlogFile last) {
    if (executed == null) {
      return GtidSet.EMPTY;
    }
    Map<UUID, Long> possible = new HashMap<>(Map.of(last.source(), GtidSet.MAX_NUMBER));
    last.previous().keySet().forEach(source -> possible.put(source, GtidSet.MAX_NUMBER));
    GtidSet foreign = executed.minus(GtidSet.ofCounts(possible));
    return executed.minus(foreign).minus(GtidSet.ofCounts(last.executed()));
  }

  private BinlogFile named(List<BinlogFile> files) {
    return files.stream().filter(each -> each.name().equals(baseName())).findAny().orElse(null);
  }

  private String baseName() {
    return file.substring(file.lastIndexOf('/') + 1);
  }

  private static String quoted(GtidSet set) {
    String text = set.toString();
    return text.substring(0, Math.min(text.length(), MAX_QUOTED_LENGTH));
  }
}
