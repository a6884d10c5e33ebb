package io.polarj.server.ctl;

import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeView;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The ChunkServers of the cluster in a data directory, through the admin API. */
public final class StorageAdmin implements AutoCloseable {
  private final CtlClient ctrl;

  public StorageAdmin(Path data) {
    ctrl = CtlTarget.local(data);
  }

  public ClusterView summary() {
    return CtlClient.JSON.convertValue(ctrl.get("/v1/cluster"), ClusterView.class);
  }

  public List<NodeView> nodes() {
    return List.of(CtlClient.JSON.convertValue(ctrl.get("/v1/nodes"), NodeView[].class));
  }

  public void decommission(int node) {
    ctrl.post("/v1/nodes/" + node + "/decommission", Map.of());
  }

  @Override
  public void close() {
    ctrl.close();
  }
}
