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
  TWO_INSTANCES,
  /** Thirteen more hosts like the first three. */
  FIFTEEN_REPLICAS;

  int hosts() {
    return this == FIFTEEN_REPLICAS ? 16 : 3;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
