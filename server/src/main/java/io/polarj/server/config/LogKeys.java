package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.flag;
import static io.polarj.server.config.ValueType.oneOf;
import static io.polarj.server.config.ValueType.size;
import static java.time.temporal.ChronoUnit.SECONDS;

import io.polarj.sql.audit.AuditClass;
import io.polarj.sql.audit.AuditLog;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The settings of the slow log and the audit log. */
@NullMarked
public final class LogKeys {
  static final Subject SUBJECT = new Subject("Slow log and audit log");

  public static final Setting<Boolean> SLOW_QUERY_LOG =
      SUBJECT.declare(
          "slow.query.log",
          flag(),
          "off",
          "Write slow statements to log/NODE-slow.log: the default of slow_query_log.");
  public static final Setting<Duration> SLOW_QUERY_TIME =
      SUBJECT.declare(
          "slow.query.time",
          duration(SECONDS, "0", "365d"),
          "10s",
          "Duration from which a statement is slow: the default of long_query_time.");
  public static final Setting<Set<AuditClass>> AUDIT_LOG =
      SUBJECT.declare(
          "audit.log",
          new ValueType<>(
              "off, all, or some of login,account,ddl,query", AuditClass::parse, _ -> false),
          "off",
          "Events that each node writes to its audit log.");
  public static final Setting<String> AUDIT_DIRECTORY =
      SUBJECT.declare(
          "audit.directory",
          ValueType.directoryOrEmpty(),
          "",
          "Directory for audit logs, with a subdirectory per cluster. If empty, they are in the subdirectory audit of the data directory.");
  public static final Setting<Long> AUDIT_SIZE_MAX =
      SUBJECT.declare(
          "audit.size.max", size("1M"), "1G", "Size of the audit files that each node keeps.");
  public static final Setting<AuditLog.OnFailure> AUDIT_FAILURE =
      SUBJECT.declare(
          "audit.failure",
          oneOf(AuditLog.OnFailure.class),
          "drop",
          "While the audit log cannot be written, drop counts the lost records, and refuse fails audited logins and statements.");

  private LogKeys() {}
}
