package io.polarj.server.health;

import org.jspecify.annotations.NullMarked;

/**
 * A reason why a cluster is not healthy.
 *
 * @param remedy what an operator should do, with each command in backquotes
 */
@NullMarked
public record Finding(Level level, String problem, String remedy) {
  /** The most urgent first. */
  public enum Level {
    /** The database takes no writes, or soon will not. */
    OUTAGE,
    /** A part is down or still catching up, so a further loss may cause an outage. */
    DEGRADED,
    /** Everything runs, but some loss would need an operator. Waiting does not change that. */
    LIMITED
  }

  static final String AWAIT_REPAIR = "run `polarj host wait`, which returns after the repair";
  static final String RESTORE = "restore a backup into a new cluster with `polarj restore`";

  static Finding outage(String problem, String remedy) {
    return new Finding(Level.OUTAGE, problem, remedy);
  }

  static Finding degraded(String problem, String remedy) {
    return new Finding(Level.DEGRADED, problem, remedy);
  }

  static Finding limited(String problem, String remedy) {
    return new Finding(Level.LIMITED, problem, remedy);
  }

  /** The problem and its remedy on one line. */
  public String text() {
    return problem + "; " + remedy;
  }
}
