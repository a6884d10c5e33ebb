package io.polarj.sql.protocol;

import java.util.Arrays;
import java.util.Optional;

/**
 * A connection between a standby and its source, which announces itself by a reserved initial
 * database. It is admitted past {@code max_connections}, because commits that wait for a
 * synchronous standby can occupy every other connection.
 */
public enum StandbyChannel {
  /** Ships redo. It stays open while clients are drained, since their commits may need it. */
  REDO,
  /** Carries administrative requests. */
  CONTROL;

  /** The TLS server name that selects mutual TLS with the cluster's certificates. */
  public static final String TLS_SERVER_NAME = "standby.polarj.invalid";

  /** The trailing space makes this an invalid name for a real database. */
  public String database() {
    return "polarj standby " + name() + " ";
  }

  static Optional<StandbyChannel> of(String database) {
    return Arrays.stream(values())
        .filter(channel -> channel.database().equals(database))
        .findFirst();
  }
}
