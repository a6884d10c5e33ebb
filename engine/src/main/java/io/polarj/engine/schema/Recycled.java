package io.polarj.engine.schema;

import io.polarj.platform.clock.ClockHistory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.NullMarked;

/**
 * The origin of a table or schema in the recycle bin. Times are microseconds of database time,
 * which a {@link ClockHistory} translates.
 *
 * @param table empty for a schema
 * @param micros identifies the statement: only a schema and its tables have the same time
 * @param expiryMicros the end of the retention that was set at that time
 */
@NullMarked
public record Recycled(Cause cause, String schema, String table, long micros, long expiryMicros)
    implements TableExtension {
  /** Stored by name. */
  public enum Cause {
    DROP_TABLE,
    DROP_DATABASE,
    TRUNCATE_TABLE,
    DROP_PARTITION,
    TRUNCATE_PARTITION
  }

  /** Reads the result of {@link #schemaKey}. */
  public static Recycled ofSchemaKey(String key) {
    String[] fields = key.split(" ", 3);
    return new Recycled(
        Cause.DROP_DATABASE, fields[2], "", Long.parseLong(fields[0]), Long.parseLong(fields[1]));
  }

  /** The stored form of a schema's origin. */
  public String schemaKey() {
    return micros + " " + expiryMicros + " " + schema;
  }

  public Recycled withTable(String name) {
    return new Recycled(cause, schema, name, micros, expiryMicros);
  }

  public Instant time() {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  /** Turning the bin off purges nothing early, since a failover can do that by accident. */
  public Instant expiry(Duration retention) {
    return retention.isZero()
        ? Instant.EPOCH.plus(expiryMicros, ChronoUnit.MICROS)
        : time().plus(retention);
  }

  /** Like {@link #expiry(Duration)}, but later for an entry whose age is unknown. */
  public Instant expiry(Duration retention, ClockHistory clock) {
    return expiry(retention).plus(clock.retainedFrom(micros) - micros, ChronoUnit.MICROS);
  }

  @Override
  public String feature() {
    return "the recycle bin";
  }
}
