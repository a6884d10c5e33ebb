package io.polarj.binlog.follow;

import io.polarj.platform.clock.Clock;
import java.util.concurrent.atomic.AtomicLong;

/** What the threads of replication report for SHOW REPLICA STATUS. Thread-safe. */
final class FollowerProgress {
  record Problem(int code, String message, boolean receiving, long millis) {}

  private final Clock clock;
  private final AtomicLong changes = new AtomicLong();
  private volatile SourcePosition position;
  private volatile BinlogConnection.Server server;
  private volatile boolean connected;
  private volatile Problem problem;

  /** The source's commit time of the oldest transaction that is received but not visible, or 0. */
  private volatile long pendingMillis;

  FollowerProgress(Clock clock, SourcePosition position) {
    this.clock = clock;
    this.position = position;
  }

  SourcePosition position() {
    return position;
  }

  void position(SourcePosition value) {
    position = value;
  }

  /** The last source that was reached, or null. */
  BinlogConnection.Server server() {
    return server;
  }

  void loggedIn(BinlogConnection.Server value) {
    server = value;
  }

  /** The source has begun to send. That ends a problem of the receiver. */
  void receiving() {
    connected = true;
    Problem last = problem;
    if (last != null && last.receiving()) {
      problem = null;
    }
  }

  void disconnected() {
    connected = false;
  }

  void applying(long commitMillis) {
    if (pendingMillis == 0) {
      pendingMillis = commitMillis;
    }
  }

  void committed(SourcePosition value, long lastCommitMillis) {
    position = value;
    if (pendingMillis != 0 && lastCommitMillis >= pendingMillis) {
      pendingMillis = lastCommitMillis;
    }
    if (lastCommitMillis != 0 && connected) {
      problem = null;
    }
  }

  /** Everything that has been received is committed. */
  void caughtUp() {
    pendingMillis = 0;
  }

  /** Notes that an event has changed a followed database. */
  void changed() {
    changes.incrementAndGet();
  }

  long changes() {
    return changes.get();
  }

  /** Null if the source is not connected. */
  Long lagMillis() {
    long pending = pendingMillis;
    return !connected
        ? null
        : pending == 0
            ? Long.valueOf(0)
            : Long.valueOf(Math.max(0, clock.wallMillis() + server.clockAheadMillis() - pending));
  }

  /** The last failure, until it is overcome. Null if there is none. */
  Problem problem() {
    return problem;
  }

  void failed(Failure failure) {
    problem =
        new Problem(failure.code(), failure.getMessage(), failure.receiving(), clock.wallMillis());
  }

  void clearProblem() {
    problem = null;
  }
}
