package io.polarj.server.node;

import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.topology.Member;
import java.util.Map;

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
