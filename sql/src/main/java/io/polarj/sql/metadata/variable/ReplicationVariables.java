package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.VariableScope.BOTH;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;
import static io.polarj.sql.metadata.variable.VariableScope.SESSION;
import static io.polarj.sql.metadata.variable.VariableTypes.SECONDS;
import static io.polarj.sql.metadata.variable.VariableTypes.TEXT;
import static io.polarj.sql.metadata.variable.VariableTypes.integer;
import static io.polarj.sql.metadata.variable.VariableTypes.oneOf;

import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.LogPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The system variables for read consistency, and for DDL and purge with replicas. */
public final class ReplicationVariables {
  /** Which commits a read on a replica must see. */
  public enum Consistency {
    /** Those that the replica has applied. */
    EVENTUAL,
    /** Those up to the session's commit position. */
    SESSION,
    /** All that were acknowledged before the read began. */
    STRICT,
    /** STRICT through the proxy of a writable cluster, and EVENTUAL elsewhere. */
    AUTO;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static final List<SystemVariable<?>> ALL = new ArrayList<>();

  private static final VariableType<Long> WAIT_SECONDS = integer(0, 31_536_000);

  public static final SystemVariable<Consistency> READ_CONSISTENCY =
      declare(
          implemented(
              "polarj_read_consistency",
              BOTH,
              oneOf(List.of(Consistency.values())),
              Consistency.AUTO));
  public static final SystemVariable<Long> READ_CONSISTENCY_TIMEOUT =
      declare(implemented("polarj_read_consistency_timeout", BOTH, SECONDS, 10L));
  public static final SystemVariable<LogPosition> COMMIT_POSITION =
      declare(
          implemented(
              "polarj_commit_position", SESSION, ReplicationVariables::position, LogPosition.NONE));
  private static final SystemVariable<String> DDL_REPLICA_POLICY =
      declare(
          implemented(
              "polarj_ddl_replica_policy", BOTH, oneOf(List.of("fail", "preempt")), "fail"));
  private static final SystemVariable<Long> DDL_REPLICA_TIMEOUT =
      declare(
          implemented(
              "polarj_ddl_replica_timeout",
              BOTH,
              WAIT_SECONDS,
              (long) DdlRequest.ReplicaWait.DEFAULT.seconds()));
  private static final SystemVariable<String> PURGE_REPLICA_POLICY =
      declare(
          implemented(
              "polarj_purge_replica_policy", GLOBAL, oneOf(List.of("hold", "expire")), "hold"));
  private static final SystemVariable<Long> PURGE_REPLICA_TIMEOUT =
      declare(implemented("polarj_purge_replica_timeout", GLOBAL, SECONDS, 300L));

  private ReplicationVariables() {}

  public static DdlRequest.ReplicaWait ddlReplicaWait(VariableValues values) {
    return new DdlRequest.ReplicaWait(
        Math.toIntExact(values.get(DDL_REPLICA_TIMEOUT)),
        values.get(DDL_REPLICA_POLICY).equals("preempt"));
  }

  /** How long purge waits for readers on other nodes. Empty means indefinitely. */
  public static Optional<Duration> purgeWaitLimit(VariableValues globals) {
    return globals.get(PURGE_REPLICA_POLICY).equals("hold")
        ? Optional.empty()
        : Optional.of(Duration.ofSeconds(globals.get(PURGE_REPLICA_TIMEOUT)));
  }

  private static <T> SystemVariable<T> declare(SystemVariable<T> variable) {
    ALL.add(variable);
    return variable;
  }

  private static LogPosition position(String variable, Object given, Runnable onClamp) {
    String text = TEXT.parse(variable, given, onClamp);
    return LogPosition.parse(text).orElseThrow(() -> VariableTypes.wrongValue(variable, text));
  }
}
