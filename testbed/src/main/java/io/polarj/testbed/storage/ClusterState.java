package io.polarj.testbed.storage;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import io.polarj.testbed.support.Waits;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries PolarCtrl's admin API for chunk health, leaders and scrub results. If PolarCtrl is down,
 * the state is unknown, which is not an error.
 */
public final class ClusterState implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterState.class);
  private static final Duration POLL = Duration.ofMillis(50);
  private final CtlClient client;

  ClusterState(ClusterIdentity cluster) {
    client = new CtlClient(cluster.host() + ":" + cluster.adminPort());
  }

  /** Whether every chunk has all its replicas on live nodes and no move is pending. */
  public boolean healthy() {
    JsonNode now = query("/v1/cluster");
    return now != null
        && now.path("chunks").asInt() > 0
        && now.path("healthy").asInt() == now.path("chunks").asInt()
        && now.path("up").asInt() == now.path("nodes").asInt()
        && now.path("openPlans").asInt() == 0
        && now.path("waiting").asInt() == 0;
  }

  /** Whether PolarCtrl has detected lost replicas. */
  boolean repairing() {
    JsonNode now = query("/v1/cluster");
    return now != null
        && now.path("underReplicated").asInt()
                + now.path("openPlans").asInt()
                + now.path("waiting").asInt()
            > 0;
  }

  /** The number of repairs and moves in progress, or 0 if unknown. */
  public int plans() {
    JsonNode now = query("/v1/cluster");
    return now == null ? 0 : now.path("openPlans").asInt();
  }

  public void await(String failure, BooleanSupplier condition) {
    Waits.until(() -> failure + ": " + query("/v1/cluster"), POLL, condition);
  }

  public void awaitCaughtUp() {
    await("not all replicas are healthy and current", () -> healthy() && behind() == 0);
  }

  /** How many chunks each node leads; empty when unknown. */
  public Map<Integer, Integer> leads() {
    return perNode(node -> node.path("leads").asInt());
  }

  /** How many replicas are assigned to each node; empty when unknown. */
  public Map<Integer, Integer> replicas() {
    return perNode(node -> node.path("replicas").asInt());
  }

  /** How many replicas remain on a node, including orphaned ones; -1 when unknown. */
  int left(int node) {
    return perNode(found -> found.path("replicas").asInt() + found.path("leftovers").asInt())
        .getOrDefault(node, -1);
  }

  /** Completed scrub passes since each node started. */
  public Map<Integer, Integer> scrubPasses() {
    return perNode(node -> node.path("metrics").path("scrubPasses").asInt());
  }

  /** Divergent blocks plus currently damaged sectors, per node. */
  public Map<Integer, Integer> wrongBlocks() {
    return perNode(node ->
        node.path("metrics").path("divergentBlocks").asInt()
            + node.path("metrics").path("openDamage").asInt());
  }

  /** How many replicas lag behind their leader; -1 when unknown. */
  int behind() {
    JsonNode chunks = query("/v1/chunks");
    if (chunks == null) {
      return -1;
    }
    int behind = 0;
    for (JsonNode chunk : chunks) {
      for (JsonNode replica : chunk.path("replicas")) {
        behind += replica.path("caughtUp").asBoolean() ? 0 : 1;
      }
    }
    return behind;
  }

  private interface NodeMetric {
    int of(JsonNode node);
  }

  private Map<Integer, Integer> perNode(NodeMetric figure) {
    TreeMap<Integer, Integer> figures = new TreeMap<>();
    JsonNode nodes = query("/v1/nodes");
    if (nodes != null) {
      nodes.forEach(node -> figures.put(node.path("node").asInt(), figure.of(node)));
    }
    return figures;
  }

  private JsonNode query(String path) {
    try {
      return client.get(path);
    } catch (StartException e) {
      LOG.debug("no answer from PolarCtrl", e);
      return null;
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
