package io.polarj.polarctrl.admin;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.IoView;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.PlanView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.storage.protocol.DiskArea;
import io.polarj.storage.protocol.DiskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/** The cluster's gauges, which are updated at each scrape. The caller must serialize scrapes. */
final class CtrlMetrics implements AutoCloseable {
  /** The inputs of one scrape. */
  record Snapshot(
      ClusterView cluster,
      List<NodeView> nodes,
      List<VolumeView> volumes,
      List<PlanView> plans,
      boolean storeFailing,
      StoreView store,
      List<ServiceStatus> logMembers,
      List<ServiceInfo> proxies) {}

  /**
   * The sums that only grow until a server restarts. Micrometer would append {@code _total} to the
   * released names of counters, so they are registered as gauges and get their type in the text.
   */
  private static final Pattern COUNTER_TYPE =
      Pattern.compile(
          "(?m)^(# TYPE polarj_(?:node_events|proxy_(?:commands|reports)|disk_(?:errors|damaged_sectors|repaired_sectors|scrub_passes|written_bytes))) gauge$");

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Map<String, MultiGauge> gauges = new TreeMap<>();

  String scrape(Snapshot now) {
    cluster(now.cluster());
    nodes(now.nodes());
    volumes(now.volumes());
    plans(now.plans());
    register(
        "polarj.ctrl.store.failing",
        "1 while PolarCtrl cannot write to its database",
        List.of(Row.of(Tags.empty(), now.storeFailing() ? 1 : 0)));
    members(now.store());
    logMembers(now.logMembers());
    proxies(now.proxies());
    return COUNTER_TYPE.matcher(registry.scrape()).replaceAll("$1 counter");
  }

  private void logMembers(List<ServiceStatus> members) {
    List<Row<?>> up = new ArrayList<>();
    List<Row<?>> stored = new ArrayList<>();
    List<Row<?>> used = new ArrayList<>();
    for (ServiceStatus member : members) {
      ServiceInfo info = member.service();
      Tags tags =
          Tags.of("member", info.name(), "zone", info.details().getOrDefault(ServiceInfo.ZONE, ""));
      up.add(Row.of(tags, member.live() && info.state().equals(ServiceInfo.SERVING) ? 1 : 0));
      stored.add(Row.of(tags, info.durableLsn()));
      String percent = info.details().get(ServiceInfo.USED_PERCENT);
      if (percent != null) {
        used.add(Row.of(tags, Integer.parseInt(percent) / 100.0));
      }
    }
    register(
        "polarj.log.member.serving", "1 while the log node or page server is a working member", up);
    register(
        "polarj.log.member.stored.lsn",
        "the LSN up to which the member has stored redo or pages",
        stored);
    register("polarj.log.node.used.ratio", "the share of the log node's ring that is in use", used);
  }

  private void proxies(List<ServiceInfo> proxies) {
    perProxy(
        "polarj.proxy.commands",
        "commands by the kind of node that ran them",
        proxies,
        Map.of("primary", "primary_commands", "replica", "replica_commands"));
    perProxy(
        "polarj.proxy.reports",
        "expensive queries by the kind of node that ran them",
        proxies,
        Map.of("report_replica", "reports", "other", "reports_elsewhere"));
  }

  /** A proxy of an older release may lack a detail. */
  private void perProxy(
      String name,
      String description,
      List<ServiceInfo> proxies,
      Map<String, String> detailByTarget) {
    List<Row<?>> rows = new ArrayList<>();
    for (ServiceInfo proxy : proxies) {
      detailByTarget.forEach((target, detail) -> {
        String count = proxy.details().get(detail);
        if (count != null) {
          rows.add(Row.of(Tags.of("proxy", proxy.name(), "target", target), Long.parseLong(count)));
        }
      });
    }
    register(name, description, rows);
  }

  private void members(StoreView store) {
    List<Row<?>> members = new ArrayList<>();
    for (StoreView.Instance instance : store.instances()) {
      if (store.kind() == StoreView.Kind.BUILT_IN && instance.member()) {
        members.add(Row.of(Tags.of("host", instance.host()), instance.replicating() ? 1 : 0));
      }
    }
    register(
        "polarj.ctrl.store.member.up", "1 while the member replicates the built-in store", members);
  }

  private void cluster(ClusterView cluster) {
    List<Row<?>> chunks = new ArrayList<>();
    chunks.add(Row.of(Tags.of("state", "healthy"), cluster.healthy()));
    chunks.add(Row.of(Tags.of("state", "degraded"), cluster.degraded()));
    chunks.add(Row.of(Tags.of("state", "under_replicated"), cluster.underReplicated()));
    chunks.add(Row.of(Tags.of("state", "unavailable"), cluster.unavailable()));
    register("polarj.ctrl.chunks", "chunks by state", chunks);
    List<Row<?>> waiting = new ArrayList<>();
    waiting.add(Row.of(Tags.of("begins", "yes"), cluster.waiting() - cluster.stuck()));
    waiting.add(Row.of(Tags.of("begins", "no"), cluster.stuck()));
    register("polarj.ctrl.moves.waiting", "replicas to be moved without a plan yet", waiting);
    register(
        "polarj.ctrl.chunks.unknown",
        "reported chunks that belong to no known volume",
        List.of(Row.of(Tags.empty(), cluster.unknownChunks())));
    register(
        "polarj.ctrl.disk.bytes",
        "capacity of all ChunkServers that are not lost",
        List.of(Row.of(Tags.empty(), cluster.diskBytes())));
    register(
        "polarj.ctrl.disk.used.bytes",
        "used space of all ChunkServers that are not lost",
        List.of(Row.of(Tags.empty(), cluster.usedBytes())));
    register(
        "polarj.ctrl.promised.bytes",
        "provisioned size of all replicas",
        List.of(Row.of(Tags.empty(), cluster.promisedBytes())));
    register(
        "polarj.ctrl.leftovers",
        "orphaned replicas that await deletion",
        List.of(Row.of(Tags.empty(), cluster.leftovers())));
  }

  private void nodes(List<NodeView> nodes) {
    perNode(
        "polarj.node.up",
        "1 when the node is up",
        nodes,
        node -> node.state() == NodeState.UP ? 1 : 0);
    perNode(
        "polarj.node.lost",
        "1 when the node is lost",
        nodes,
        node -> node.state() == NodeState.LOST ? 1 : 0);
    perNode(
        "polarj.node.silent.seconds",
        "time since the node's last heartbeat",
        nodes,
        node -> node.silentMillis() / 1e3);
    perNode("polarj.node.disk.bytes", "capacity of the node's disk", nodes, NodeView::totalBytes);
    perNode(
        "polarj.node.disk.free.bytes", "free space on the node's disk", nodes, NodeView::freeBytes);
    perNode(
        "polarj.node.promised.bytes",
        "provisioned size of the node's replicas",
        nodes,
        NodeView::promisedBytes);
    perNode("polarj.node.replicas", "replicas on the node", nodes, NodeView::replicas);
    perNode("polarj.node.leads", "chunks that the node leads", nodes, NodeView::leads);
    disk(nodes);
    events(nodes);
    io("polarj.node", nodes, node -> Tags.of("node", String.valueOf(node.node())), NodeView::io);
  }

  /** The disk metrics of the ChunkServers. Counters start at each server's start. */
  private void disk(List<NodeView> nodes) {
    List<Row<?>> states = new ArrayList<>();
    for (NodeView node : nodes) {
      for (DiskState state : DiskState.values()) {
        Tags tags = place(node).and("state", state.name().toLowerCase(Locale.ROOT));
        states.add(Row.of(tags, node.disk().equals(state.name()) ? 1 : 0));
      }
    }
    register("polarj.disk.state", "1 for the state that the disk is in", states);
    perNode(
        "polarj.disk.slow",
        "1 when the disk is SLOW or FAILING",
        nodes,
        node -> node.disk().equals("SLOW") || node.disk().equals("FAILING") ? 1 : 0);
    perNode(
        "polarj.disk.errors",
        "I/Os that failed",
        nodes,
        node ->
            node.metrics().readErrors()
                + node.metrics().writeErrors()
                + node.metrics().flushErrors());
    perNode(
        "polarj.disk.read.p99.seconds",
        "99th percentile of read latency over one to two minutes",
        nodes,
        node -> node.metrics().read().p99Micros() / 1e6);
    perNode(
        "polarj.disk.write.p99.seconds",
        "99th percentile of write latency over one to two minutes",
        nodes,
        node -> node.metrics().write().p99Micros() / 1e6);
    perNode(
        "polarj.disk.flush.p99.seconds",
        "99th percentile of flush latency over one to two minutes",
        nodes,
        node -> node.metrics().flush().p99Micros() / 1e6);
    perNode(
        "polarj.disk.wal.bytes",
        "size of the write-ahead log",
        nodes,
        node -> node.metrics().walBytes());
    perNode(
        "polarj.disk.wal.used.bytes",
        "used part of the write-ahead log",
        nodes,
        node -> node.metrics().walUsedBytes());
    perNode(
        "polarj.disk.damaged.sectors",
        "sectors found damaged",
        nodes,
        node -> node.metrics().damagedSectors());
    perNode(
        "polarj.disk.repaired.sectors",
        "sectors repaired from other replicas",
        nodes,
        node -> node.metrics().repairedSectors());
    perNode(
        "polarj.disk.damage.open",
        "sectors and log entries damaged now",
        nodes,
        node -> node.metrics().openDamage());
    perNode(
        "polarj.disk.divergent.blocks",
        "blocks that differ from another replica's",
        nodes,
        node -> node.metrics().divergentBlocks());
    perNode(
        "polarj.disk.scrub.passes",
        "verifications of the whole disk",
        nodes,
        node -> node.metrics().scrubPasses());
  }

  private void events(List<NodeView> nodes) {
    List<Row<?>> events = new ArrayList<>();
    List<Row<?>> written = new ArrayList<>();
    List<Row<?>> requests = new ArrayList<>();
    for (NodeView node : nodes) {
      Map<String, Long> counters = new TreeMap<>(node.metrics().events());
      for (DiskArea area : DiskArea.values()) {
        Long bytes = counters.remove(area.counter());
        if (bytes != null) {
          written.add(Row.of(place(node).and("area", area.label()), bytes));
        }
        Long count = counters.remove(area.requestCounter());
        if (count != null) {
          requests.add(Row.of(place(node).and("area", area.label()), count));
        }
      }
      counters.forEach(
          (event, count) -> events.add(Row.of(place(node).and("event", event), count)));
    }
    register("polarj.node.events", "occurrences of the event since the server started", events);
    register("polarj.disk.written.bytes", "bytes written since the server started", written);
    register("polarj.disk.write.requests", "writes since the server started", requests);
  }

  private void perNode(
      String name, String description, List<NodeView> nodes, ToDoubleFunction<NodeView> value) {
    List<Row<?>> rows = new ArrayList<>();
    for (NodeView node : nodes) {
      rows.add(Row.of(place(node), value.applyAsDouble(node)));
    }
    register(name, description, rows);
  }

  private static Tags place(NodeView node) {
    return Tags.of("node", String.valueOf(node.node()), "domain", node.failureDomain());
  }

  private void volumes(List<VolumeView> volumes) {
    List<Row<?>> sizes = new ArrayList<>();
    List<Row<?>> allocated = new ArrayList<>();
    List<Row<?>> unavailable = new ArrayList<>();
    for (VolumeView volume : volumes) {
      Tags tags = Tags.of("volume", volume.name());
      sizes.add(Row.of(tags, volume.sizeBytes()));
      allocated.add(Row.of(tags, volume.allocatedBytes()));
      unavailable.add(Row.of(tags, volume.unavailable()));
    }
    register("polarj.volume.bytes", "size of the volume", sizes);
    register("polarj.volume.allocated.bytes", "bytes written at least once", allocated);
    register("polarj.volume.chunks.unavailable", "chunks without a majority", unavailable);
    io("polarj.volume", volumes, volume -> Tags.of("volume", volume.name()), VolumeView::io);
  }

  private interface TagsOf<T> {
    Tags of(T subject);
  }

  private interface IoOf<T> {
    IoView of(T subject);
  }

  private <T> void io(String prefix, List<T> subjects, TagsOf<T> tags, IoOf<T> io) {
    List<Row<?>> rates = new ArrayList<>();
    List<Row<?>> bytes = new ArrayList<>();
    List<Row<?>> latencies = new ArrayList<>();
    for (T subject : subjects) {
      IoView view = io.of(subject);
      Tags reads = tags.of(subject).and("op", "read");
      Tags writes = tags.of(subject).and("op", "write");
      rates.add(Row.of(reads, view.readsPerSecond()));
      rates.add(Row.of(writes, view.writesPerSecond()));
      bytes.add(Row.of(reads, view.readBytesPerSecond()));
      bytes.add(Row.of(writes, view.writtenBytesPerSecond()));
      latencies.add(Row.of(reads, view.readLatencyMicros() / 1e6));
      latencies.add(Row.of(writes, view.writeLatencyMicros() / 1e6));
    }
    register(prefix + ".io.rate", "requests per second", rates);
    register(prefix + ".io.bytes.rate", "bytes per second", bytes);
    register(prefix + ".io.latency.seconds", "mean latency of the last seconds", latencies);
  }

  private void plans(List<PlanView> plans) {
    TreeMap<String, Integer> byKind = new TreeMap<>();
    int refused = 0;
    for (PlanView plan : plans) {
      byKind.merge(plan.kind(), 1, Integer::sum);
      refused += plan.refusals() > 0 ? 1 : 0;
    }
    List<Row<?>> rows = new ArrayList<>();
    byKind.forEach((kind, count) -> rows.add(Row.of(Tags.of("kind", kind), count)));
    register("polarj.ctrl.plans.open", "open plans by kind", rows);
    register(
        "polarj.ctrl.plans.refused",
        "open plans whose step is refused",
        List.of(Row.of(Tags.empty(), refused)));
  }

  private void register(String name, String description, List<Row<?>> rows) {
    gauges
        .computeIfAbsent(
            name, key -> MultiGauge.builder(key).description(description).register(registry))
        .register(rows, true);
  }

  @Override
  public void close() {
    registry.close();
  }
}
