package io.polarj.polarctrl.protocol;

import java.util.Objects;

/** A service's last report and its age. */
public record ServiceStatus(ServiceInfo service, boolean live, long ageMillis) {
  public ServiceStatus {
    Objects.requireNonNull(service, "service");
  }
}
