package io.polarj.engine.error;

import io.polarj.platform.FormatLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A failure of an engine operation that the caller must handle or report. */
public sealed class EngineException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  EngineException(String message) {
    super(message);
  }

  EngineException(String message, Throwable cause) {
    super(message, cause);
  }

  /** The key already exists in a unique index. Only the statement must be rolled back. */
  public static final class DuplicateKey extends EngineException {
    private static final long serialVersionUID = 1L;
    private final String index;
    private final String key;

    /** {@code key}: the values joined with {@code -}, as MySQL prints them. */
    public DuplicateKey(String table, String index, String key) {
      super("duplicate key " + key + " for " + table + "." + index);
      this.index = index;
      this.key = key;
    }

    /** An upsert catches one for each existing row, so the stack trace is not worth its cost. */
    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }

    public String index() {
      return index;
    }

    public String key() {
      return key;
    }
  }

  /** A row or metadata lock was not granted in time. Only the statement must be rolled back. */
  public static final class LockWaitTimeout extends EngineException {
    private static final long serialVersionUID = 1L;

    public LockWaitTimeout(String what) {
      super("lock wait timeout for " + what);
    }
  }

  /** Transactions on replicas blocked DDL for longer than its limit. The change was not made. */
  public static final class ReplicaLockTimeout extends EngineException {
    private static final long serialVersionUID = 1L;

    public ReplicaLockTimeout(int seconds, List<String> readers) {
      super("the table is still in use after " + seconds + " s by " + String.join(", ", readers));
    }
  }

  /** A replica revoked this transaction's metadata locks and has rolled it back. */
  public static final class Preempted extends EngineException {
    private static final long serialVersionUID = 1L;

    public Preempted(String reason) {
      super("the replica rolled back this transaction because " + reason);
    }
  }

  /** A replica did not reach the position that a strict or session read needs in time. */
  public static final class ReplicaBehind extends EngineException {
    private static final long serialVersionUID = 1L;

    public ReplicaBehind(String target, Duration timeout) {
      super("this replica did not reach " + target + " within " + timeout.toMillis() + " ms");
    }
  }

  /** The binary log cannot do what was asked at the moment. The message has cause and remedy. */
  public static final class BinlogUnavailable extends EngineException {
    private static final long serialVersionUID = 1L;

    public BinlogUnavailable(String message) {
      super(message);
    }
  }

  /** A commit position comes from another database, or from commits that a promotion discarded. */
  public static final class UnknownPosition extends EngineException {
    private static final long serialVersionUID = 1L;

    public UnknownPosition(String position) {
      super("commit position " + position + " is not part of this database's history");
    }
  }

  /** A NOWAIT request met a conflicting lock. */
  public static final class LockNotAvailable extends EngineException {
    private static final long serialVersionUID = 1L;

    public LockNotAvailable(String what) {
      super("lock not available: " + what);
    }
  }

  /** The transaction was chosen as a deadlock victim and has been rolled back. */
  public static final class Deadlock extends EngineException {
    private static final long serialVersionUID = 1L;

    public Deadlock() {
      super("deadlock");
    }
  }

  /** Another session killed the statement or its connection. */
  public static final class Interrupted extends EngineException {
    private static final long serialVersionUID = 1L;

    public Interrupted() {
      super("interrupted");
    }
  }

  /** The node is a replica, or was fenced. */
  public static final class ReadOnly extends EngineException {
    private static final long serialVersionUID = 1L;

    public ReadOnly(String why) {
      super(why);
    }
  }

  /** The table was changed or dropped during a read. The statement can be retried. */
  public static final class TableChanged extends EngineException {
    private static final long serialVersionUID = 1L;

    public TableChanged(String table) {
      super("table " + table + " was changed or dropped");
    }
  }

  /** The versions that this snapshot needs were purged (R5). */
  public static final class SnapshotTooOld extends EngineException {
    private static final long serialVersionUID = 1L;

    public SnapshotTooOld(String message) {
      super(message);
    }
  }

  /** A table cannot be read exactly as it was at the requested time. */
  public static final class HistoryUnavailable extends EngineException {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final Instant oldest;

    public HistoryUnavailable(String reason, Optional<Instant> oldest) {
      super(reason + oldest.map(time -> "; the oldest time available is " + time).orElse(""));
      this.reason = reason;
      this.oldest = oldest.orElse(null);
    }

    /** The message without the oldest time. */
    public String reason() {
      return reason;
    }

    public Optional<Instant> oldest() {
      return Optional.ofNullable(oldest);
    }
  }

  /** The node cannot serve requests now. The statement can be retried, possibly on another node. */
  public static final class NotServing extends EngineException {
    private static final long serialVersionUID = 1L;

    public NotServing(String why) {
      super(why);
    }
  }

  public static final class NoSuchTable extends EngineException {
    private static final long serialVersionUID = 1L;

    public NoSuchTable(String schema, String table) {
      super(schema + "." + table);
    }
  }

  public static final class NoSuchSchema extends EngineException {
    private static final long serialVersionUID = 1L;

    public NoSuchSchema(String schema) {
      super(schema);
    }
  }

  public static final class AlreadyExists extends EngineException {
    private static final long serialVersionUID = 1L;

    public AlreadyExists(String name) {
      super(name);
    }
  }

  /** A row, key or value exceeds the engine's size limit. */
  public static final class TooLarge extends EngineException {
    private static final long serialVersionUID = 1L;

    public TooLarge(String message) {
      super(message);
    }
  }

  /** A vector lacks some of its column's dimensions, which a VECTOR index does not allow. */
  public static final class WrongDimensions extends EngineException {
    private static final long serialVersionUID = 1L;

    public WrongDimensions(String column, int expected, int actual) {
      super(
          "column '%s' has a VECTOR index, and needs exactly %d dimensions instead of %d"
              .formatted(column, expected, actual));
    }
  }

  /** The volume is full. */
  public static final class NoSpace extends EngineException {
    private static final long serialVersionUID = 1L;

    public NoSpace(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** A page, redo block or index is damaged. The message identifies it. */
  public static final class Corruption extends EngineException {
    private static final long serialVersionUID = 1L;

    public Corruption(String message) {
      super(message);
    }
  }

  /**
   * Storage has failed, and the engine no longer accepts writes. One without a cause means that the
   * engine or the connection was stopped on purpose.
   */
  public static final class StorageFailure extends EngineException {
    private static final long serialVersionUID = 1L;

    public StorageFailure(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** The store of cold extents has failed a request. Only the statement that needs it fails. */
  public static final class ColdStoreFailure extends EngineException {
    private static final long serialVersionUID = 1L;

    public ColdStoreFailure(Throwable cause) {
      super("the cold store cannot be used: " + cause.getMessage(), cause);
    }
  }

  /** The requested feature is not implemented. */
  public static final class NotSupported extends EngineException {
    private static final long serialVersionUID = 1L;

    private final String feature;

    public NotSupported(String feature) {
      super(feature + " is not supported yet");
      this.feature = feature;
    }

    public String feature() {
      return feature;
    }
  }

  /** An index that was built before format level 0.3 cannot hold a value. */
  public static final class RebuildRequired extends EngineException {
    private static final long serialVersionUID = 1L;

    public RebuildRequired(String table, String index, String values) {
      super(
          "index %s.%s was built before format level 0.3 and cannot hold %s; rebuild the table with ALTER TABLE ... FORCE"
              .formatted(table, index, values));
    }
  }

  /** The requested feature needs a higher format level. */
  public static final class UpgradeRequired extends EngineException {
    private static final long serialVersionUID = 1L;

    public UpgradeRequired(String what, FormatLevel needed) {
      super(
          what
              + " needs format level "
              + needed
              + "; upgrade all hosts and standbys, then run `polarj upgrade finalize`");
    }
  }
}
