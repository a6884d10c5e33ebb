package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.size;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The settings of the recycle bin and the flashback window. */
@NullMarked
public final class UndoKeys {
  static final Subject SUBJECT = new Subject("Recycle bin and flashback");

  public static final Setting<Duration> RECYCLE_RETENTION =
      SUBJECT.declare(
          "recycle.retention",
          duration(SECONDS, "0", "365d"),
          "0",
          "How long the recycle bin keeps dropped and truncated tables: the default of polarj_recycle_retention. 0 turns it off.");
  public static final Setting<Duration> FLASHBACK_WINDOW =
      SUBJECT.declare(
          "flashback.window",
          duration(SECONDS, "0", "365d"),
          "0",
          "How far back AS OF and FLASHBACK TABLE reach: the default of polarj_flashback_window. 0 turns them off.");
  public static final Setting<Long> FLASHBACK_SIZE_MAX =
      SUBJECT.declare(
          "flashback.size.max",
          size(),
          "0",
          "Size of the history above which the flashback window is shortened: the default of polarj_flashback_size_max. 0 means no limit.");

  private UndoKeys() {}
}
