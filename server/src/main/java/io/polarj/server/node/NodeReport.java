package io.polarj.server.node;

import io.polarj.platform.FormatLevel;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.topology.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** A node's figures for {@code polarj status}; see {@link ServiceInfo}. */
public record NodeReport(
    ServiceKind kind,
    long durableLsn,
    long appliedLsn,
    long epoch,
    String state,
    Map<String, String> details) {
  /** The state of a writer whose writes are hanging. */
  public static final String WAITING_FOR_STORAGE = "waiting for storage";

  /** The detail with the value of max_connections, while that many clients are logged in. */
  public static final String CONNECTION_LIMIT_REACHED = "connection_limit_reached";

  /** The detail that is present while the node cannot write its audit log. */
  public static final String AUDIT_FAILING = "audit_failing";

  /** The detail that lists the work for which writers are slowed down. */
  public static final String WRITERS_DELAYED_BY = "writers_delayed_by";

  /** The detail that names the reader with the oldest snapshot, while it holds purge back. */
  public static final String PURGE_HELD_BY = "purge_held_by";

  public static final String PURGE_HELD_SECONDS = "purge_held_seconds";

  /** The detail of a primary that has just given up recycled tables or history for space. */
  public static final String RETENTION_SHORTENED = "retention_shortened";

  /** The detail that says why a primary's writes fail or hang. */
  static final String WRITE_ERROR = "write_error";

  /** The detail with the code of the database's {@link FormatLevel}. */
  static final String FORMAT_LEVEL = ServiceInfo.FORMAT_LEVEL;

  private static final int MAX_ERROR_CHARS = 400;

  NodeReport waitingForStorage() {
    return details.containsKey(WRITE_ERROR)
        ? this
        : notWritable(WAITING_FOR_STORAGE, "the volume does not respond; check the ChunkServers");
  }

  NodeReport notWritable(String newState, String reason) {
    Map<String, String> all = new TreeMap<>(details);
    all.put(WRITE_ERROR, reason.substring(0, Math.min(reason.length(), MAX_ERROR_CHARS)));
    return new NodeReport(kind, durableLsn, appliedLsn, epoch, newState, all);
  }

  /** Adds the whole days that a certificate has left, or 0 after its expiry. */
  NodeReport withCertificate(Instant expiry) {
    return with("certificate_days", Math.max(0, Duration.between(Instant.now(), expiry).toDays()));
  }

  NodeReport with(String detail, long value) {
    return with(detail, String.valueOf(value));
  }

  NodeReport with(String detail, String value) {
    Map<String, String> all = new TreeMap<>(details);
    all.put(detail, value);
    return new NodeReport(kind, durableLsn, appliedLsn, epoch, state, all);
  }

  ServiceInfo of(Member node, long volume) {
    return new ServiceInfo(
        node.name(),
        kind,
        node.incarnation(),
        node.sqlAddress(),
        node.replicationAddress().port(),
        volume,
        durableLsn,
        appliedLsn,
        epoch,
        state,
        details);
  }
}
