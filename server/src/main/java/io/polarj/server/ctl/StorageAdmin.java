package io.polarj.server.ctl;

import io.polarj.polarctrl.view.ChunkView;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.admin.CtlClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ChunkServers of the cluster in a data directory, through the admin API. */
final class StorageAdmin implements AutoCloseable {
  /** PolarCtrl's own verdict on a silent ChunkServer takes seconds longer. */
  private static final long MAX_SILENT_MILLIS = 1_500;

  private final CtlClient ctrl;

  StorageAdmin(Path data) {
    ctrl = CtlClient.local(data);
  }

  ClusterView summary() {
    return CtlClient.JSON.convertValue(ctrl.get("/v1/cluster"), ClusterView.class);
  }

  List<NodeView> nodes() {
    return List.of(CtlClient.JSON.convertValue(ctrl.get("/v1/nodes"), NodeView[].class));
  }

  /** Whether the ChunkServer has just reported a working disk. */
  static boolean reports(NodeView node) {
    return node.state() == NodeState.UP
        && node.silentMillis() >= 0
        && node.silentMillis() <= MAX_SILENT_MILLIS;
  }

  List<ChunkView> chunks() {
    return List.of(CtlClient.JSON.convertValue(ctrl.get("/v1/chunks"), ChunkView[].class));
  }

  /** Empty while the active PolarCtrl is of a release without the built-in store. */
  Optional<StoreView> store() {
    return ctrl.find(CtlStore.PATH).map(CtlStore::view);
  }

  void removeStoreMember(String host) {
    ctrl.post(CtlStore.PATH + "/remove", Map.of("host", host));
  }

  void decommission(int node) {
    ctrl.post("/v1/nodes/" + node + "/decommission", Map.of());
  }

  @Override
  public void close() {
    ctrl.close();
  }
}
