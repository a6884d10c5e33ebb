package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.integer;
import static io.polarj.server.config.ValueType.size;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The settings of the memory, redo, locks and queries of a database node. */
@NullMarked
public final class DatabaseKeys {
  static final Subject SUBJECT = new Subject("Database");

  public static final Setting<Long> BUFFER_POOL_SIZE =
      SUBJECT.declare("buffer.pool.size", size("1M"), "512M", "Page cache of the primary.");
  public static final Setting<Long> REPLICA_BUFFER_POOL_SIZE =
      SUBJECT.declare(
          "replica.buffer.pool.size", size("1M"), "256M", "Page cache of each read replica.");
  public static final Setting<Long> COLUMN_CACHE_SIZE =
      SUBJECT.declare(
          "column.cache.size",
          size(),
          "4M",
          "Each node's cache of decoded columns for reports. It takes memory only as it fills, and 0 turns it off. By default half of buffer.pool.size, or an eighth with POLARJ_AUTO_SIZE, and at least 4M.");
  public static final Setting<Long> REDO_FILE_SIZE =
      SUBJECT.declare(
          "redo.file.size",
          size("256K").where(bytes -> bytes % 4096 == 0, "a multiple of 4K"),
          "64M",
          "Size of each redo file. Fixed when the cluster is created.");
  public static final Setting<Long> REDO_AGE_MAX =
      SUBJECT.declare(
          "redo.age.max",
          size("1M"),
          "128M",
          "Redo since the last checkpoint at which writers wait. Page flushing targets half of it, and writers slow down from three quarters on. By default buffer.pool.size, limited to 1/16 of volume.size and disk.size, and between 128M and 1G. In log mode 128M.");
  public static final Setting<Long> REDO_PENDING_MEMORY =
      SUBJECT.declare(
          "redo.pending.memory",
          size("4M"),
          "160M",
          "Memory outside the heap for the redo since the last checkpoint, on each replica and during recovery. More redo goes to files in spill.directory. By default 5/4 of redo.age.max, between 160M and 1280M.");
  public static final Setting<Long> CHANGE_BUFFER_SIZE =
      SUBJECT.declare(
          "change.buffer.size",
          size(),
          "0",
          "Limit on the deferred changes of uncached non-unique secondary index pages. 0 turns the change buffer off.");
  public static final Setting<Duration> LOCK_WAIT_TIMEOUT =
      SUBJECT.declare(
          "lock.wait.timeout",
          duration(SECONDS, "1s", "1073741824s")
              .where(wait -> wait.toMillisPart() == 0, "in whole seconds"),
          "50",
          "How long a transaction waits for a row lock: the default of innodb_lock_wait_timeout.");
  public static final Setting<Duration> TRANSACTION_IDLE_TIMEOUT =
      SUBJECT.declare(
          "transaction.idle.timeout",
          duration(SECONDS, "0", "31536000s")
              .where(wait -> wait.toMillisPart() == 0, "in whole seconds"),
          "0",
          "How long a client may be idle in a transaction before it is disconnected and rolled back: the default of polarj_idle_transaction_timeout. 0 disables the timeout.");
  public static final Setting<String> SPILL_DIRECTORY =
      SUBJECT.declare(
          "spill.directory",
          ValueType.directoryOrEmpty(),
          "",
          "Local directory for the temporary files of queries, DDL and pending redo. If empty, tmp/ in the data directory.");
  public static final Setting<Long> SPILL_LIMIT =
      SUBJECT.declare(
          "spill.limit",
          size(),
          "0",
          "Total size of the temporary files of a database node's queries and DDL. 0 means no limit.");
  public static final Setting<Integer> PARALLEL_DEGREE =
      SUBJECT.declare(
          "parallel.degree",
          integer(0, 64),
          "0",
          "Threads that one scan may use: the default of polarj_parallel_degree. 0 means one per core, up to 8.");

  private DatabaseKeys() {}
}
