package io.polarj.server.cluster;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.polarctrl.state.Operator;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.PolarCtrlRole;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs the control plane and the ChunkServers of a stopped cluster in this process, for offline
 * tools.
 */
public final class OfflineCtrl implements AutoCloseable {
  private final ThreadLauncher launcher;
  private final RunningRoles roles;
  private PolarCtrlRole ctrl;

  private OfflineCtrl(ThreadLauncher launcher) {
    this.launcher = launcher;
    roles = new RunningRoles(launcher);
  }

  public static OfflineCtrl start(Path data, ClusterIdentity cluster, Settings settings) {
    Optional<String> refusal = cluster.hosts().offlineRefusal();
    if (refusal.isPresent()) {
      throw new StartException(refusal.get());
    }
    OfflineCtrl offline =
        new OfflineCtrl(new ThreadLauncher(data, cluster, settings, true, Optional.empty()));
    try {
      offline.ctrl = PolarCtrlRole.startOffline(data, cluster, settings, offline.networks());
      offline.roles.add("polarctrl", offline.ctrl);
      offline.roles.startStorage(cluster, settings);
      return offline;
    } catch (RuntimeException e) {
      offline.close();
      throw e;
    }
  }

  /** Also starts the log nodes and page servers, if the cluster has any. */
  void startLogMembers(ClusterIdentity cluster) {
    roles.start(RoleSpec.LogMember.all(cluster));
  }

  public <T> T ask(Function<Operator, T> question) {
    return ctrl.ask(question);
  }

  public Networks networks() {
    return launcher.networks();
  }

  /** The loop of the ChunkServers, on which a tool may mount a volume. */
  public ThreadLoop loop() {
    return launcher.loop();
  }

  @Override
  public void close() {
    RunningRoles.closeInOrder(roles, launcher);
  }
}
