package io.polarj.verify.sim.cluster;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** What runs beside the default instance. */
@NullMarked
public enum Layout {
  SINGLE,
  /** A {@link Standby}, which is promoted after half of the rounds. */
  STANDBY,
  /** A {@link SecondInstance}, with its own clients. */
  TWO_INSTANCES;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
