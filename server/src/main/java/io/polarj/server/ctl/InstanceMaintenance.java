package io.polarj.server.ctl;

import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.InstancesReply;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.cluster.HostChoice;
import io.polarj.server.cluster.InstanceRecords;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The part of {@code polarj host} that concerns the further instances. Not thread-safe. */
@NullMarked
public final class InstanceMaintenance implements AutoCloseable {
  /** Returns once there is no problem, or throws after a deadline. */
  public interface Wait {
    void until(Supplier<String> problem) throws InterruptedException;
  }

  private final Path data;
  private final ClusterIdentity pool;
  private final Settings settings;
  private final InstanceRecords records;
  private final Map<Long, TopologyConnection> topologies = new HashMap<>();

  public InstanceMaintenance(Path data, BlockingPolarCtrl ctrl) {
    this.data = data;
    pool = ClusterIdentity.require(data);
    settings = Settings.read(data);
    records = new InstanceRecords(data, pool, settings, ctrl);
  }

  /** Only a copy of a record proves that PolarCtrl's release understands the request. */
  private List<InstanceRecord> all() {
    return InstanceDirectory.readableRecords(data).stream().allMatch(InstanceRecord::isLocal)
        ? List.of()
        : records.read().records();
  }

  /** What an instance still lacks before a host may stop, or an empty string. */
  String problem() {
    try {
      return all().stream()
          .filter(it -> !isTiedToOneHost(it))
          .map(this::problem)
          .filter(it -> !it.isEmpty())
          .findFirst()
          .orElse("");
    } catch (StartException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Names an instance whose node on this host is still starting, or returns an empty string. The
   * next host of a rolling restart may have its only other node. A failed start ends the wait,
   * because one instance must not keep the host from the clients of the others.
   */
  String localProblem() {
    String host = pool.hosts().self().name();
    try {
      return all().stream()
          .filter(it ->
              it.state() == InstanceState.RUNNING
                  && it.spec().replicas() > 0
                  && it.spec().hosts().contains(host))
          .filter(it -> !it.failedOn(host) && !new InstanceDirectory(data, it.name()).serving())
          .findFirst()
          .map(it -> "instance " + it.name() + " is starting on this host")
          .orElse("");
    } catch (StartException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Waiting protects no such instance, and a branch whose port is taken must not block a restart.
   */
  private static boolean isTiedToOneHost(InstanceRecord record) {
    return record.spec().ownPort() != 0 && record.spec().replicas() == 0;
  }

  private String problem(InstanceRecord record) {
    if (record.state() != InstanceState.RUNNING) {
      return "";
    }
    ClusterIdentity cluster = pool.forInstance(record);
    TopologyView view =
        topologies
            .computeIfAbsent(
                record.id(),
                _ -> new TopologyConnection(cluster, Networks.separate(cluster, settings)))
            .view();
    return record.spec().hosts().stream()
        .flatMap(host -> pool.hosts().nodesOf(record.spec(), host).stream())
        .filter(node ->
            view.servingPrimary()
                .filter(primary ->
                    primary.name().equals(node) || view.states().get(node) == MemberState.REPLICA)
                .isEmpty())
        .findFirst()
        .map(node ->
            "%s of instance %s does not serve; see `polarj instance list`"
                .formatted(node, record.name()))
        .orElse("");
  }

  /** A line for each instance that the stop of one host would interrupt. */
  List<String> warnings() {
    return all().stream()
        .filter(it ->
            it.state().isStarted() && it.spec().replicas() == 0 && Instance.of(it).isConfined())
        .map(it ->
            "instance %s has no replica, so stopping %s interrupts it"
                .formatted(it.name(), it.spec().hosts().getFirst()))
        .toList();
  }

  /** Moves the nodes away from a host. A single node first gets a replica to hand over to. */
  public void drain(String host, Wait wait, Consumer<String> out) throws InterruptedException {
    for (InstanceRecord record : all()) {
      if (!record.spec().hosts().contains(host) || !record.state().hasDatabase()) {
        continue;
      }
      if (isTiedToOneHost(record)) {
        out.accept(
            "warning: %s stays, because only %s has its port; move it with `polarj instance set --hosts`"
                .formatted(record.name(), host));
        continue;
      }
      List<String> next =
          HostChoice.choose(
              record.spec().hosts().size(),
              record.spec().hosts().stream().filter(it -> !it.equals(host)).toList(),
              HostChoice.candidates(data, pool, settings).stream()
                  .filter(it -> !it.name().equals(host))
                  .toList(),
              records.read());
      if (next.isEmpty()) {
        throw new StartException(
            "instance "
                + record.name()
                + " needs another running host with the role database; add one first");
      }
      if (record.spec().replicas() == 0
          && record.state() == InstanceState.RUNNING
          && records.read().liveHosts().contains(host)) {
        place(record, List.of(host, next.getFirst()), wait);
      }
      place(record, next, wait);
      out.accept("instance " + record.name() + " is now on " + String.join(", ", next));
    }
  }

  private void place(InstanceRecord record, List<String> hosts, Wait wait)
      throws InterruptedException {
    records.update(
        record,
        now -> now.next(now.state(), now.spec().withHosts(hosts)).wakingAt(now.wakeMillis()));
    wait.until(() -> {
      InstancesReply reply = records.read();
      return reply
          .withId(record.id())
          .map(now ->
              reply.liveHosts().stream().allMatch(now::answeredBy)
                  ? problem(now)
                  : "instance " + now.name() + " is moving")
          .orElse("");
    });
  }

  @Override
  public void close() {
    topologies.values().forEach(TopologyConnection::close);
  }
}
