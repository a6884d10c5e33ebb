package io.polarj.server.admin;

import io.polarj.polarctrl.view.ChunkView;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.RedundancyView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.storage.protocol.DiskState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The ChunkServers of the cluster in a data directory, through the admin API. */
@NullMarked
public final class StorageAdmin implements AutoCloseable {
  public static final String STORE_PATH = "/v1/store";

  /** PolarCtrl's own verdict on a silent ChunkServer takes seconds longer. */
  private static final long MAX_SILENT_MILLIS = 1_500;

  private final CtlClient ctrl;

  public StorageAdmin(Path data) {
    ctrl = CtlClient.local(data);
  }

  public ClusterView summary() {
    return CtlClient.JSON.convertValue(ctrl.get("/v1/cluster"), ClusterView.class);
  }

  public List<NodeView> nodes() {
    return List.of(CtlClient.JSON.convertValue(ctrl.get("/v1/nodes"), NodeView[].class));
  }

  /** Whether the ChunkServer has just reported a working disk. */
  public static boolean reports(NodeView node) {
    return node.state() == NodeState.UP && responds(node);
  }

  /** The same, even if it was declared lost. */
  public static boolean responds(NodeView node) {
    return runs(node) && !node.disk().equals(DiskState.FAILED.name());
  }

  /** The same, even if its disk has failed. */
  public static boolean runs(NodeView node) {
    return node.silentMillis() >= 0 && node.silentMillis() <= MAX_SILENT_MILLIS;
  }

  /** Lists no chunk while the active PolarCtrl is of release 0.5 or older. */
  public RedundancyView redundancy() {
    return ctrl.find("/v1/redundancy")
        .map(answer -> CtlClient.JSON.convertValue(answer, RedundancyView.class))
        .orElse(new RedundancyView(false, List.of(), List.of()));
  }

  public List<ChunkView> chunks() {
    return List.of(CtlClient.JSON.convertValue(ctrl.get("/v1/chunks"), ChunkView[].class));
  }

  /** Empty while the active PolarCtrl is of a release without the built-in store. */
  public Optional<StoreView> store() {
    return ctrl.find(STORE_PATH).map(it -> CtlClient.JSON.convertValue(it, StoreView.class));
  }

  public void removeStoreMember(String host) {
    ctrl.post(STORE_PATH + "/remove", Map.of("host", host));
  }

  public void decommission(int node) {
    ctrl.post("/v1/nodes/" + node + "/decommission", Map.of());
  }

  @Override
  public void close() {
    ctrl.close();
  }
}
