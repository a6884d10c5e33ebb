package io.polarj.polarctrl.state;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.ServiceHeartbeat;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.state.node.ServiceTable;
import io.polarj.polarctrl.state.volume.InstanceTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Puts idle instances to sleep without disconnecting a client (I5).
 *
 * <ol>
 *   <li>When all nodes report that they are idle, the instance is QUIESCING. Each host then holds
 *       new clients back, and answers only if it has none. Otherwise it requests RUNNING.
 *   <li>A client may have left work behind, such as an event. The instance is therefore SLEEPING
 *       only after a report that the primary has made since the last host's answer.
 *   <li>It is RUNNING again only after its hosts have answered that too. Otherwise one host could
 *       pass a client to a node that another is about to stop.
 * </ol>
 */
@NullMarked
final class InstanceSleep {
  private final InstanceTable table;
  private final ServiceTable services;
  private final HostPresence hosts;

  /** The ID of the first report after all answers. A node makes the next one after the reply. */
  private final Map<InstanceRecord, Long> firstReports = new HashMap<>();

  InstanceSleep(InstanceTable table, ServiceTable services, HostPresence hosts) {
    this.table = table;
    this.services = services;
    this.hosts = hosts;
  }

  /** The table of services must already have the report. */
  void onReport(ServiceHeartbeat report, long nowNanos, long wallMillis) {
    ServiceInfo node = report.service();
    String until = node.details().get(ServiceInfo.IDLE_UNTIL);
    if (until == null
        || node.kind() != ServiceKind.PRIMARY
        || !InstanceRecord.isScoped(node.name())) {
      return;
    }
    InstanceRecord record = table.ofScope(node.name().split("/", 2)[0]).orElse(null);
    long wakeMillis = Long.parseLong(until);
    if (record == null
        || wakeMillis <= wallMillis
        || !isIdle(record, nowNanos)
        || !isApplied(record, nowNanos)) {
      return;
    }
    if (record.state() == InstanceState.RUNNING) {
      table.save(record.next(InstanceState.QUIESCING));
    } else if (record.state() == InstanceState.QUIESCING
        && report.requestId() > firstReports.computeIfAbsent(record, _ -> report.requestId())) {
      table.save(record.next(InstanceState.SLEEPING).wakingAt(wakeMillis));
    }
  }

  void tick(long nowNanos, long wallMillis) {
    List<InstanceRecord> records = table.all();
    firstReports.keySet().retainAll(records);
    for (InstanceRecord record : records) {
      if ((record.state() == InstanceState.QUIESCING && !isIdle(record, nowNanos))
          || (record.state() == InstanceState.SLEEPING
              && record.wakeMillis() <= wallMillis
              && hasStopped(record, nowNanos))) {
        table.save(record.next(InstanceState.RUNNING));
      }
    }
  }

  /**
   * What to store for a requested change: waking is postponed while nodes may still be stopping.
   */
  InstanceRecord permitted(InstanceRecord old, InstanceRecord next, long nowNanos) {
    return old.state() == InstanceState.SLEEPING
            && next.state() == InstanceState.RUNNING
            && !hasStopped(old, nowNanos)
        ? next.amended(InstanceState.SLEEPING, next.spec()).wakingAt(InstanceRecord.AT_ONCE)
        : next;
  }

  private boolean isIdle(InstanceRecord record, long nowNanos) {
    List<ServiceInfo> nodes =
        services.status(record.scope(), nowNanos).stream()
            .filter(ServiceStatus::live)
            .map(ServiceStatus::service)
            .filter(it -> it.kind() != ServiceKind.PROXY)
            .toList();
    return nodes.stream().anyMatch(it -> it.kind() == ServiceKind.PRIMARY)
        && nodes.stream().allMatch(it -> it.details().containsKey(ServiceInfo.IDLE_UNTIL));
  }

  private boolean isApplied(InstanceRecord record, long nowNanos) {
    return hosts.observedFor(HostPresence.SILENCE_NANOS, nowNanos)
        && hosts.live(nowNanos).stream().allMatch(record::answeredBy)
        && record.problems().isEmpty();
  }

  private boolean hasStopped(InstanceRecord record, long nowNanos) {
    return record.spec().hosts().stream()
        .allMatch(host ->
            record.answeredBy(host) || hosts.absentFor(host, HostPresence.SILENCE_NANOS, nowNanos));
  }
}
