package io.polarj.tools.history;

import io.polarj.sql.error.SqlError;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Checks what the only client of a counter observes through a proxy. The counter must equal the
 * acknowledged increments, and a living proxy must report each outcome. A slow machine can excuse
 * an unknown outcome, but cannot cause a finding. Thread-safe.
 */
@NullMarked
final class CounterChecker {
  private final Duration primaryWait;
  private final List<String> findings = new ArrayList<>();
  private long acknowledged;
  private boolean inDoubt;
  private boolean proxyMayEnd;
  private int excused;

  /** {@code primaryWait} is the time after which the proxy may abandon a command. */
  CounterChecker(Duration primaryWait) {
    this.primaryWait = primaryWait;
  }

  synchronized void proxyMayEnd(boolean may) {
    proxyMayEnd = may;
  }

  /** An increment was acknowledged, and its reply had this value. */
  synchronized void incremented(long value) {
    acknowledged++;
    expect("a reply", value);
  }

  /** {@code commits} is whether the failed statement could have committed the increment. */
  synchronized void failed(SQLException error, boolean commits, Duration waited) {
    if (error.getErrorCode() > 0 && error.getErrorCode() != SqlError.NET_ERROR_ON_WRITE.code()) {
      return; // The next value shows whether the statement really had no effect.
    }
    inDoubt |= commits;
    if (proxyMayEnd || waited.compareTo(primaryWait) >= 0) {
      excused++;
    } else {
      findings.add("an unknown outcome after %d ms: %s".formatted(waited.toMillis(), error));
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
      findings.add("%s has %d after %d increments".formatted(source, value, acknowledged));
      acknowledged = value;
    }
  }

  /** Checks the stored value, and returns all findings. The client must be suspended. */
  synchronized List<String> check(LongSupplier stored) {
    long value = stored.getAsLong();
    if (!inDoubt || value != acknowledged + 1) {
      expect("the row", value);
    }
    return List.copyOf(findings);
  }

  @Override
  public synchronized String toString() {
    return acknowledged + " increments, " + excused + " excused disconnects";
  }
}
