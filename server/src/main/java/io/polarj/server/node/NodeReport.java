package io.polarj.server.node;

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

  NodeReport waitingForStorage() {
    return new NodeReport(kind, durableLsn, appliedLsn, epoch, WAITING_FOR_STORAGE, details);
  }

  /** Adds the whole days that the host's certificate has left, or 0 after its expiry. */
  NodeReport withCertificate(Instant expiry) {
    Map<String, String> all = new TreeMap<>(details);
    long days = Math.max(0, Duration.between(Instant.now(), expiry).toDays());
    all.put("certificate_days", String.valueOf(days));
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
