package io.polarj.server.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.state.Operator;
import io.polarj.polarctrl.view.InstanceView;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Await;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link DatabaseProbe} for each further instance that should be running. Thread-safe. */
@NullMarked
final class InstanceProbes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(InstanceProbes.class);
  private static final Duration CTRL_LIMIT = Duration.ofSeconds(10);
  private static final long UNUSED_SECONDS = 90;

  /** An instance with its nodes. One that should not be running has none. */
  record Reading(InstanceRecord record, List<DatabaseProbe.Node> nodes, List<ServiceInfo> proxies) {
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

  private final ClusterIdentity pool;
  private final Settings settings;
  private final Map<String, DatabaseProbe> probes = new HashMap<>();
  private long reads;

  InstanceProbes(ClusterIdentity pool, Settings settings) {
    this.pool = pool;
    this.settings = settings;
  }

  /** Asks all instances at once, so that the timeouts of silent nodes do not add up. */
  synchronized List<Reading> read(PolarCtrlServer ctrl) {
    List<InstanceRecord> records =
        Await.done("PolarCtrl", ctrl.ask(Operator::instances), CTRL_LIMIT);
    Map<String, DatabaseProbe> unused = new HashMap<>(probes);
    List<CompletableFuture<Reading>> readings = new ArrayList<>();
    for (InstanceRecord record : records) {
      if (record.state() == InstanceState.RUNNING) {
        DatabaseProbe probe = probe(record);
        unused.values().remove(probe);
        readings.add(
            CompletableFuture.supplyAsync(() -> read(record, probe), Thread::startVirtualThread));
      } else {
        readings.add(CompletableFuture.completedFuture(new Reading(record, List.of(), List.of())));
      }
    }
    probes.keySet().removeAll(unused.keySet());
    unused.values().forEach(DatabaseProbe::close);
    return readings.stream().map(CompletableFuture::join).toList();
  }

  private DatabaseProbe probe(InstanceRecord record) {
    long number = ++reads;
    CompletableFuture.delayedExecutor(UNUSED_SECONDS, TimeUnit.SECONDS)
        .execute(() -> closeUnlessReadAfter(number));
    ClusterIdentity cluster = pool.forInstance(record);
    return probes.computeIfAbsent(
        record.scope() + ":" + record.spec().primaryPort() + ":" + record.spec().firstPort(),
        _ -> new DatabaseProbe(cluster, Networks.separate(cluster, settings)));
  }

  synchronized DatabaseProbe named(PolarCtrlServer ctrl, String name) {
    return Await.done("PolarCtrl", ctrl.ask(Operator::instances), CTRL_LIMIT).stream()
        .filter(it -> it.name().equals(name) && it.state() == InstanceState.RUNNING)
        .findAny()
        .map(this::probe)
        .orElseThrow(() ->
            new RefusedException(
                CtrlStatus.NOT_FOUND, "no instance of that name is running; see /v1/instances"));
  }

  /** Each probe has a thread that polls PolarCtrl, even after its instance has fallen asleep. */
  private synchronized void closeUnlessReadAfter(long number) {
    if (reads == number) {
      close();
    }
  }

  private static Reading read(InstanceRecord record, DatabaseProbe probe) {
    try {
      return new Reading(record, probe.nodes(), probe.proxies());
    } catch (IOException | StartException e) {
      LOG.warn("cannot read the nodes of instance {}: {}", record.name(), e.getMessage());
      return new Reading(record, List.of(), List.of());
    }
  }

  @Override
  public synchronized void close() {
    probes.values().forEach(DatabaseProbe::close);
    probes.clear();
  }
}
