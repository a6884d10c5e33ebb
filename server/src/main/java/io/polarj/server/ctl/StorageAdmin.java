package io.polarj.server.ctl;

import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.admin.CtlClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ChunkServers of the cluster in a data directory, through the admin API. */
final class StorageAdmin implements AutoCloseable {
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
