package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.oneOf;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The settings of what readers on replicas see, and of how long they may delay the primary. */
@NullMarked
public final class ReplicaKeys {
  static final Subject SUBJECT = new Subject("Readers on replicas");

  public static final Setting<String> READ_CONSISTENCY =
      SUBJECT.declare(
          "read.consistency",
          oneOf("auto", "eventual", "session", "strict"),
          "auto",
          "Which commits a read on a replica must see: the default of polarj_read_consistency. auto is strict through the proxy, and eventual on a replica's port or a standby.");
  public static final Setting<Duration> DDL_REPLICA_TIMEOUT =
      SUBJECT.declare(
          "ddl.replica.timeout",
          duration(SECONDS, "0s", "31536000s")
              .where(wait -> wait.toMillisPart() == 0, "in whole seconds"),
          "50",
          "How long DDL waits for replica transactions that use its tables: the default of polarj_ddl_replica_timeout.");
  public static final Setting<String> DDL_REPLICA_POLICY =
      SUBJECT.declare(
          "ddl.replica.policy",
          oneOf("fail", "preempt"),
          "fail",
          "Whether DDL fails at ddl.replica.timeout, or aborts the replica transactions that it waits for: the default of polarj_ddl_replica_policy.");
  public static final Setting<String> PURGE_REPLICA_POLICY =
      SUBJECT.declare(
          "purge.replica.policy",
          oneOf("hold", "expire"),
          "hold",
          "Whether snapshots on replicas and standbys hold undo purge back indefinitely or expire after purge.replica.timeout: the default of polarj_purge_replica_policy.");
  public static final Setting<Duration> PURGE_REPLICA_TIMEOUT =
      SUBJECT.declare(
          "purge.replica.timeout",
          duration(SECONDS, "1s", "31536000s")
              .where(wait -> wait.toMillisPart() == 0, "in whole seconds"),
          "300",
          "How long purge waits for a snapshot on a replica or standby under the policy expire: the default of polarj_purge_replica_timeout.");

  private ReplicaKeys() {}
}
