package io.polarj.verify.sim.cluster;

import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.SimProcess;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The process of a database node. The watches use it to tell which node has made a call. */
@NullMarked
record NodeProcess(SimProcess process, Host host) {
  private static final Map<Long, NodeProcess> BY_PID = new HashMap<>();

  static void register(SimProcess process, Host host) {
    BY_PID.put(process.pid(), new NodeProcess(process, host));
  }

  /** Empty if the caller is not a node. */
  static Optional<NodeProcess> current() {
    return Optional.ofNullable(BY_PID.get(((SimOs) Hooks.os()).process().pid()));
  }

  boolean sharesDatabaseWith(NodeProcess other) {
    return host.cluster().clusterId() == other.host.cluster().clusterId()
        && host.cluster().instanceId() == other.host.cluster().instanceId();
  }

  /** Runs the check in this process, whose clock decides whether its leases are valid. */
  void check(Runnable check) {
    process.loop().execute(check);
  }
}
