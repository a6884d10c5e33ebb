package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import io.polarj.sql.value.gtid.GtidSet;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What the primary reports about the migration and about replication, at one moment. */
final class MigrationState {
  enum Phase {
    NONE,
    COPYING,
    FOLLOWING,
    FINISHED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Duration POLL = Duration.ofMillis(50);

  private final Map<String, String> values = new HashMap<>();

  private MigrationState(Client client) {
    client.query("SHOW REPLICA STATUS").forEach(values::putAll);
    client.query("MIGRATION STATUS").forEach(values::putAll);
  }

  static MigrationState of(Target target) {
    return target.call(MigrationState::new);
  }

  /** Like {@link #of}, but fails unless the copy is complete. */
  static MigrationState ofCopied(Target target) {
    MigrationState state = of(target);
    return switch (state.phase()) {
      case NONE ->
          throw new StartException(
              "this cluster has no migration; begin one with `polarj migrate --from`");
      case COPYING ->
          throw new StartException(
              "the initial copy is incomplete; wait for `polarj migrate`, or run it again if it has ended");
      case FOLLOWING, FINISHED -> state;
    };
  }

  /** Polls until the condition holds. Fails if replication stops before that, or at the limit. */
  static MigrationState await(Target target, Duration limit, Predicate<MigrationState> condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (true) {
      MigrationState state = of(target);
      if (condition.test(state)) {
        return state;
      }
      String error = state.error();
      if (!state.running()) {
        throw new StartException(
            "replication has stopped" + (error.isEmpty() ? "; run START REPLICA" : ": " + error));
      }
      if (System.nanoTime() - deadline > 0) {
        throw new StartException(
            "PolarJ has not caught up within "
                + limit.toSeconds()
                + " s"
                + (error.isEmpty() ? "; raise --timeout" : ": " + error));
      }
      Retries.pause(POLL);
    }
  }

  Phase phase() {
    String phase = values.get("Phase");
    return phase.isEmpty() ? Phase.NONE : Phase.valueOf(phase.toUpperCase(Locale.ROOT));
  }

  Plan plan() {
    return Plan.decode(values.get("Notes"));
  }

  boolean hasSource() {
    return values.containsKey("Source_Host");
  }

  /** The given password, or else the stored one. */
  Client connectToSource(String password) {
    return plan().source().connect(password == null ? values.get("Source_Password") : password);
  }

  boolean running() {
    return "Yes".equals(values.get("Replica_SQL_Running"));
  }

  boolean connected() {
    return "Yes".equals(values.get("Replica_IO_Running"));
  }

  /** Empty if there is none. */
  String error() {
    return values.getOrDefault("Last_IO_Error", "") + values.getOrDefault("Last_SQL_Error", "");
  }

  Optional<Duration> lag() {
    return Optional.ofNullable(values.get("Lag_Millis"))
        .map(millis -> Duration.ofMillis(Long.parseLong(millis)));
  }

  /** Changes whenever rows or definitions of the followed databases do. */
  String lastChange() {
    return values.get("Changes");
  }

  BinlogPosition applied() {
    return new BinlogPosition(
        values.get("Relay_Source_Log_File"),
        Long.parseLong(values.get("Exec_Source_Log_Pos")),
        "1".equals(values.get("Auto_Position"))
            ? GtidSet.parse(values.get("Executed_Gtid_Set"))
            : null);
  }
}
