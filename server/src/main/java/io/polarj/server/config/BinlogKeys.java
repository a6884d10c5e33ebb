package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.flag;
import static io.polarj.server.config.ValueType.size;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The settings of the binary log. */
@NullMarked
public final class BinlogKeys {
  static final Subject SUBJECT = new Subject("Binary log");

  public static final Setting<Boolean> BINLOG =
      SUBJECT.declare(
          "binlog",
          flag(),
          "off",
          "Keep a binary log for MySQL replicas and change capture. Turning it off removes the log.");
  public static final Setting<Duration> BINLOG_RETENTION =
      SUBJECT.declare(
          "binlog.retention",
          duration(SECONDS, "0", "3650d"),
          "7d",
          "How long the binary log keeps a file: the default of binlog_expire_logs_seconds. 0 means no limit.");
  public static final Setting<Long> BINLOG_SIZE_MAX =
      SUBJECT.declare(
          "binlog.size.max",
          size().where(bytes -> bytes == 0 || bytes >= 1 << 20, "0 or at least 1M"),
          "0",
          "Size of the binary log above which its oldest files are removed: the default of polarj_binlog_size_max. 0 means a tenth of volume.size.");

  private BinlogKeys() {}
}
