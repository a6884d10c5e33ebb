package io.polarj.server.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.view.InstanceView;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The current state of a further instance. One that is not awake has no nodes or proxies. */
@NullMarked
record InstanceReading(
    InstanceRecord record,
    List<DatabaseProbe.Node> nodes,
    List<ServiceInfo> proxies,
    boolean backupFailed) {
  private static final Logger LOG = LoggerFactory.getLogger(InstanceReading.class);

  /** Asks all awake instances at once, so that the timeouts of silent nodes do not add up. */
  static List<InstanceReading> of(List<WatchedInstance> instances) throws IOException {
    List<CompletableFuture<InstanceReading>> readings = new ArrayList<>();
    for (WatchedInstance instance : instances) {
      InstanceReading known =
          new InstanceReading(
              instance.record().orElseThrow(), List.of(), List.of(), instance.backupFailed());
      readings.add(
          instance
              .probe()
              .map(probe ->
                  CompletableFuture.supplyAsync(
                      () -> known.withNodes(probe), Thread::startVirtualThread))
              .orElseGet(() -> CompletableFuture.completedFuture(known)));
    }
    return readings.stream().map(CompletableFuture::join).toList();
  }

  private InstanceReading withNodes(DatabaseProbe probe) {
    try {
      return new InstanceReading(record, probe.nodes(), probe.proxies(), backupFailed);
    } catch (IOException | StartException e) {
      LOG.warn("cannot read the nodes of instance {}: {}", record.name(), e.getMessage());
      return this;
    }
  }

  /** Whether it should take writes and does not, or a host cannot apply its record. */
  boolean failing() {
    return !record.problems().isEmpty()
        || (record.state() == InstanceState.RUNNING
            && nodes.stream().noneMatch(node -> node.row().takesWrites()));
  }

  ObjectNode toJson() {
    ObjectNode json = CtlClient.JSON.valueToTree(InstanceView.of(record));
    ArrayNode rows = json.put("failing", failing()).putArray("nodes");
    nodes.forEach(node -> node.row().addTo(rows));
    return json;
  }
}
