package io.polarj.backup.schedule;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The subcommands of {@code polarj backup} that a schedule runs. */
@NullMarked
enum Job {
  CREATE,
  PRUNE,
  VERIFY;

  static final String PREFIX = "schedule/";

  String command() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The object with the last {@link Outcome} of a prune or verification. */
  String key() {
    return PREFIX + command();
  }
}
