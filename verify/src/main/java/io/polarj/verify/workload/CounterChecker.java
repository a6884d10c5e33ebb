package io.polarj.verify.workload;

import io.polarj.sql.error.SqlError;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Checks what the only client of a counter observes through a proxy. The counter must equal the
 * acknowledged increments, and a living proxy must report each outcome. A slow machine can excuse
 * an unknown outcome, but cannot cause a finding. Thread-safe.
 */
@NullMarked
final class CounterChecker {
  /** Errors that leave the counter unchanged, and need no excuse. */
  private static final Set<Integer> REFUSALS =
      Set.of(
          SqlError.DEADLOCK.code(),
          SqlError.DISK_FULL.code(),
          SqlError.RECORD_FILE_FULL.code(),
          SqlError.LOCK_WAIT_TIMEOUT.code());

  private final Duration primaryWait;
  private final Consumer<String> findings;
  private long acknowledged;
  private boolean inDoubt;

  private int excused;

  /** {@code primaryWait} is the time after which the proxy may abandon a command. */
  CounterChecker(Duration primaryWait, Consumer<String> findings) {
    this.findings = findings;
    this.primaryWait = primaryWait;
  }

  /** An increment was acknowledged, and its reply had this value. */
  synchronized void incremented(long value) {
    acknowledged++;
    expect("a reply", value);
  }

  /** {@code commits} is whether the failed statement could have committed the increment. */
  synchronized void failed(
      SQLException error, boolean commits, Duration waited, boolean proxyMayEnd) {
    int code = error.getErrorCode();
    if (REFUSALS.contains(code)) {
      return; // The next value shows whether the statement really had no effect.
    }
    inDoubt |= commits && (code <= 0 || code == SqlError.NET_ERROR_ON_WRITE.code());
    if (proxyMayEnd || waited.compareTo(primaryWait) >= 0) {
      excused++;
    } else {
      findings.accept("an unexcused error after %d ms: %s".formatted(waited.toMillis(), error));
    }
  }

  /** A new connection has read this value, and no earlier statement can change it any more. */
  synchronized void reconnected(long value) {
    if (inDoubt && value == acknowledged + 1) {
      acknowledged++;
    }
    inDoubt = false;
    expect("the row after reconnecting", value);
  }

  private void expect(String source, long value) {
    if (value != acknowledged) {
      findings.accept("%s has %d after %d increments".formatted(source, value, acknowledged));
      acknowledged = value;
    }
  }

  /** Checks the stored value. The client must be suspended. */
  synchronized void check(long value) {
    if (!inDoubt || value != acknowledged + 1) {
      expect("the row", value);
    }
  }

  @Override
  public synchronized String toString() {
    return acknowledged + " increments, " + excused + " excused disconnects";
  }
}
