package io.polarj.engine.api;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The work that writers are slowed down for, because it cannot keep up with them. */
@NullMarked
public enum WriteDelay {
  FLUSHING,
  PURGE,
  REPLICAS;

  /** The name in {@code polarj status} and in SHOW STATUS. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The status variable that is 1 during the delay. */
  public String counter() {
    return "Polarj_writers_delayed_by_" + label();
  }
}
