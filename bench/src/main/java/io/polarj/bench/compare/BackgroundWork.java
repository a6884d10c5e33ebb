package io.polarj.bench.compare;

import io.polarj.bench.jdbc.ServerStatus;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Infers from a server's status, read once a second, whether the background work that a workload
 * causes has begun. It knows the counters of PolarJ, MySQL, MariaDB and MyRocks. Not thread-safe.
 */
final class BackgroundWork {
  private enum Kind {
    FLUSHING,
    PURGE,
    COMPACTION
  }

  /** A server that was idle may still flush or write a checkpoint when the clients begin. */
  private static final int IGNORED_SECONDS = 3;

  private static final int STABLE_MEMTABLE_SECONDS = 30;

  private final Set<Kind> pending;
  private final List<Counters> seconds = new ArrayList<>();

  /** The counters of one moment. Those that the server lacks are 0. */
  record Counters(
      long lsn,
      long checkpointLsn,
      long pagesWritten,
      long dirtyPages,
      long commits,
      long purgeBacklog,
      long memtableBytes,
      long flushedBytes,
      long compactedBytes) {
    static Counters of(ServerStatus status) {
      return new Counters(
          status.get("Innodb_redo_log_current_lsn", "Innodb_lsn_current"),
          status.get("Innodb_redo_log_checkpoint_lsn", "Innodb_lsn_last_checkpoint"),
          status.get("Innodb_pages_written"),
          status.get("Innodb_buffer_pool_pages_dirty"),
          status.get("Com_commit"),
          status.get("Polarj_purge_backlog", "Innodb_history_list_length"),
          status.get("Xengine_memtable_bytes", "Rocksdb_memtable_unflushed"),
          status.get("Xengine_flushed_bytes", "Rocksdb_flush_write_bytes"),
          status.get("Xengine_compacted_bytes", "Rocksdb_compact_write_bytes"));
    }
  }

  BackgroundWork(String engine, boolean writes) {
    pending =
        !writes
            ? EnumSet.noneOf(Kind.class)
            : switch (engine.toUpperCase(Locale.ROOT)) {
              case "XENGINE" -> EnumSet.allOf(Kind.class);
              case "ROCKSDB" -> EnumSet.of(Kind.COMPACTION);
              default -> EnumSet.of(Kind.FLUSHING, Kind.PURGE);
            };
  }

  void observe(ServerStatus status) {
    seconds.add(Counters.of(status));
    if (seconds.size() > IGNORED_SECONDS + 1) {
      pending.removeIf(this::runs);
    }
  }

  /** The work that has not been seen yet. */
  List<String> pending() {
    return pending.stream().map(kind -> kind.name().toLowerCase(Locale.ROOT)).toList();
  }

  private boolean runs(Kind kind) {
    Counters first = seconds.get(IGNORED_SECONDS);
    Counters previous = seconds.get(seconds.size() - 2);
    Counters now = seconds.getLast();
    return switch (kind) {
      // A few early writes do not count: the set of dirty pages must have turned over.
      case FLUSHING ->
          now.checkpointLsn > first.lsn || now.pagesWritten - first.pagesWritten > now.dirtyPages;
      // Purge may run and still fall behind. Without it, nearly every commit joins the backlog.
      case PURGE ->
          now.purgeBacklog - previous.purgeBacklog <= (now.commits - previous.commits) * 4 / 5;
      case COMPACTION ->
          now.flushedBytes == first.flushedBytes
              ? memtablesAreStable()
              : now.compactedBytes > previous.compactedBytes;
    };
  }

  /** Updates of rows that all fit into the memtables cause no compaction. */
  private boolean memtablesAreStable() {
    int earlier = seconds.size() - 1 - STABLE_MEMTABLE_SECONDS;
    return earlier >= IGNORED_SECONDS
        && seconds.getLast().memtableBytes < seconds.get(earlier).memtableBytes * 1.005;
  }
}
