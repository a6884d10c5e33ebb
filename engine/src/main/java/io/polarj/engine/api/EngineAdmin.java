package io.polarj.engine.api;

import io.polarj.platform.clock.ClockHistory;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The part of an {@link Engine} for monitoring and administration. Thread-safe. */
@NullMarked
public interface EngineAdmin extends EngineInfo, PageCache {
  /** The values for SHOW STATUS, {@code polarj status} and metrics. */
  EngineStatus status();

  default Statistics statistics() {
    return Statistics.NONE;
  }

  default Binlog binlog() {
    return Binlog.OFF;
  }

  default Flashback flashback() {
    return Flashback.OFF;
  }

  /** Translates between wall time and the database time in which retentions are measured. */
  @Internal
  default ClockHistory clockHistory() {
    return ClockHistory.EMPTY;
  }

  /** The granted and pending metadata locks of this node. */
  default List<MetadataLockInfo> metadataLocks() {
    return List.of();
  }

  default LockMonitor lockMonitor() {
    return LockMonitor.NONE;
  }

  /** The state of undo purge; empty on a node that does not purge. */
  default Optional<PurgeStatus> purgeStatus() {
    return Optional.empty();
  }

  /** The files of all tables and partitions. It takes no lock. */
  default List<TableFile> tableFiles() {
    return List.of();
  }

  /** The state of every index of the LSM tables and partitions. It takes no lock. */
  default List<LsmIndexStatus> lsmIndexes() {
    return List.of();
  }
}
