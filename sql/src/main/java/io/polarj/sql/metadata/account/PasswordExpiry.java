package io.polarj.sql.metadata.account;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * When an account's password must be changed. Stored as JSON.
 *
 * @param expired whether PASSWORD EXPIRE has marked it
 * @param lifetimeDays zero for NEVER, and null if default_password_lifetime applies
 * @param changedSeconds the time of the last change since the epoch. Null if it was not recorded,
 *     and the password then does not age.
 */
@NullMarked
public record PasswordExpiry(
    boolean expired, @Nullable Integer lifetimeDays, @Nullable Long changedSeconds) {
  public static final PasswordExpiry NONE = new PasswordExpiry(false, null, null);

  public boolean isDue(Instant now, long defaultLifetimeDays) {
    long days = lifetimeDays == null ? defaultLifetimeDays : lifetimeDays;
    return expired
        || (days > 0
            && changedSeconds != null
            && now.getEpochSecond() - changedSeconds > Duration.ofDays(days).toSeconds());
  }

  public PasswordExpiry afterChange(Instant now) {
    return new PasswordExpiry(false, lifetimeDays, now.getEpochSecond());
  }

  public PasswordExpiry marked() {
    return new PasswordExpiry(true, lifetimeDays, changedSeconds);
  }

  /** The lifetime of a password of unknown age starts now. */
  public PasswordExpiry withLifetime(@Nullable Integer days, Instant now) {
    return new PasswordExpiry(
        expired, days, Objects.requireNonNullElse(changedSeconds, now.getEpochSecond()));
  }
}
