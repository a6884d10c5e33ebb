package io.polarj.sql.exec;

import io.polarj.sql.error.SqlError;
import java.util.List;

/** Answers the requests of standbys and of {@code polarj standby}. Thread-safe. */
@FunctionalInterface
public interface StandbyEndpoint {
  /** For a node that does not write its cluster's volume. */
  StandbyEndpoint NONE =
      (_, _) -> {
        throw SqlError.UNKNOWN.with(
            "This port belongs to a replica; use the port that its cluster was started with (--port)");
      };

  /** Throws {@code SqlException} with the reason for a refusal. */
  byte[] execute(String verb, List<String> arguments);

  default boolean hasStandbys() {
    return false;
  }
}
