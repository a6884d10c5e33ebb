package io.polarj.polarctrl.state.node;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceStatus;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Database nodes and PolarSwitches, as they last reported. They report again after a restart. */
public final class ServiceTable {
  private static final long FORGET_NANOS = 600_000_000_000L;

  private record Entry(ServiceInfo info, long heardNanos) {}

  private final TreeMap<String, Entry> services = new TreeMap<>();
  private final long leaseNanos;

  public ServiceTable(long leaseNanos) {
    this.leaseNanos = leaseNanos;
  }

  public void onHeartbeat(ServiceInfo info, long nowNanos) {
    services.put(info.name(), new Entry(info, nowNanos));
  }

  public void tick(long nowNanos) {
    services.values().removeIf(entry -> nowNanos - entry.heardNanos() > FORGET_NANOS);
  }

  public List<ServiceStatus> status(long nowNanos) {
    return services.values().stream()
        .map(entry -> {
          long age = nowNanos - entry.heardNanos();
          return new ServiceStatus(entry.info(), age < leaseNanos, age / 1_000_000);
        })
        .toList();
  }

  /** The services of an instance under their plain names, or with an empty scope all others. */
  public List<ServiceStatus> status(String scope, long nowNanos) {
    Stream<ServiceStatus> all = status(nowNanos).stream();
    if (scope.isEmpty()) {
      return all.filter(each -> !InstanceRecord.isScoped(each.service().name())).toList();
    }
    String prefix = scope + "/";
    return all.filter(each -> each.service().name().startsWith(prefix))
        .map(each ->
            new ServiceStatus(
                each.service().withName(each.service().name().substring(prefix.length())),
                each.live(),
                each.ageMillis()))
        .toList();
  }
}
