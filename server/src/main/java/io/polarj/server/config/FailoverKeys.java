package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.flag;
import static io.polarj.server.config.ValueType.inputFile;
import static io.polarj.server.config.ValueType.size;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.NullMarked;

/** The settings of standby clusters and of failover. */
@NullMarked
public final class FailoverKeys {
  static final Subject SUBJECT = new Subject("Standby and failover");

  public static final Setting<Boolean> STANDBY_SYNC =
      SUBJECT.declare(
          "standby.sync",
          flag(),
          "off",
          "Commits on the source wait until the standby has stored them. Set it on the source for all its standbys, or on one standby.");
  public static final Setting<Long> STANDBY_REDO_MAX =
      SUBJECT.declare(
          "standby.redo.max",
          size("1M"),
          "2G",
          "Redo before the checkpoint that a source keeps for a standby, capped at a quarter of the volume. A standby that falls further behind must be reseeded.");
  public static final Setting<String> STANDBY_USER =
      SUBJECT.declare(
          "standby.user",
          ValueType.text("a user name"),
          "root",
          "Account on the source that a standby logs in with.");
  public static final Setting<String> STANDBY_PASSWORD =
      SUBJECT.declare(
          "standby.password",
          ValueType.text("a password"),
          "",
          "Password of standby.user. If empty, that user's password in this file is used.");
  public static final Setting<String> STANDBY_TLS_CA =
      SUBJECT.declare(
          "standby.tls.ca",
          inputFile(),
          "",
          "PEM certificate. If set, a standby uses TLS and verifies its source against it.");
  public static final Setting<Duration> STANDBY_TIMEOUT =
      SUBJECT.declare(
          "standby.timeout",
          duration(ChronoUnit.SECONDS, "1s", "300s"),
          "5s",
          "Time without a response after which a standby reconnects to its source.");
  public static final Setting<Duration> FAILOVER_TIMEOUT =
      SUBJECT.declare(
          "failover.timeout",
          duration(SECONDS, "0", "1h")
              .where(time -> time.isZero() || time.toSeconds() >= 1, "0 or at least 1s"),
          "3s",
          "Time without any message from the primary before a replica replaces it. 0 disables the timeout; a primary whose process exits is always replaced at once.");
  public static final Setting<Duration> FAILOVER_READ_WAIT =
      SUBJECT.declare(
          "failover.read.wait",
          duration(SECONDS, "1s", "1h"),
          "10s",
          "Time that a statement waits for its node to regain a lease before it fails.");
  public static final Setting<Duration> DRAIN_TIMEOUT =
      SUBJECT.declare(
          "drain.timeout",
          duration(SECONDS, "0", "1h"),
          "3s",
          "Time that open transactions get to finish during a switchover or when a node or the proxy stops. They are rolled back after it. A switchover does not wait for the proxied transactions that it can carry.");

  private FailoverKeys() {}
}
