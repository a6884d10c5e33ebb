package io.polarj.polarctrl.state;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.state.node.ServiceTable;
import io.polarj.polarctrl.state.volume.InstanceTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an instance that has lost all its hosts a node on another. A wrong decision costs only a
 * failover, because epochs keep the writers apart. An instance with a port of its own stays, since
 * its clients know only the lost hosts.
 */
@NullMarked
record InstanceRelocation(InstanceTable table, ServiceTable services, HostPresence hosts) {
  private static final Logger LOG = LoggerFactory.getLogger(InstanceRelocation.class);
  private static final long LOSS_NANOS = 30_000_000_000L;

  void tick(long nowNanos) {
    for (InstanceRecord record : table.all()) {
      if (record.state() == InstanceState.RUNNING
          && record.spec().ownPort() == 0
          && record.spec().hosts().stream()
              .allMatch(host -> hosts.absentFor(host, LOSS_NANOS, nowNanos))
          && services.status(record.scope(), nowNanos).stream().noneMatch(ServiceStatus::live)) {
        hosts.live(nowNanos).stream()
            .filter(hosts::runsNodes)
            .min(Comparator.comparingLong(this::load))
            .ifPresent(host -> move(record, host));
      }
    }
  }

  private long load(String host) {
    return table.all().stream()
        .filter(it -> it.state() == InstanceState.RUNNING && it.spec().hosts().contains(host))
        .count();
  }

  private void move(InstanceRecord record, String host) {
    List<String> names = new ArrayList<>(record.spec().hosts());
    LOG.warn("instance {} has lost its hosts {}, and starts on {}", record.name(), names, host);
    names.set(0, host);
    table.save(record.next(InstanceState.RUNNING, record.spec().withHosts(names)));
  }
}
