package io.polarj.backup.schedule;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The settings of scheduled backups.
 *
 * @param keep empty if the target is never pruned
 * @param verifyPeriod empty if the target is never verified
 */
@NullMarked
public record Policy(Schedule schedule, Optional<Keep> keep, Optional<Duration> verifyPeriod) {
  /** A number of backups, or of days. */
  public record Keep(int number, boolean inDays) {
    String pruneOption() {
      return (inDays ? "--keep-days=" : "--keep=") + number;
    }
  }
}
