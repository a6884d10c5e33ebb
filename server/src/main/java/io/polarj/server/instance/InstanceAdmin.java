package io.polarj.server.instance;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.backup.TargetUsers;
import io.polarj.server.cluster.InstanceRecords;
import io.polarj.server.cluster.Ports;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.FileAccess;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.PortRange;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * A command's session with a running pool. Each change waits until the live hosts have applied it.
 */
@NullMarked
final class InstanceAdmin implements AutoCloseable {
  /** Longer than a node may take to start. */
  private static final Duration HOSTS_LIMIT = Duration.ofMinutes(6);

  /** The time that a host or a primary that has just started needs to report. */
  static final Duration REPORT_LIMIT = Duration.ofSeconds(10);

  private static final long POLL_NANOS = 50_000_000L;

  private final Path data;
  private final ClusterIdentity cluster;
  private final Settings settings;
  private final RemoteCtrl ctrl;
  private final InstanceRecords records;

  InstanceAdmin(Path data) {
    this.data = data;
    cluster = RemoteCtrl.running(data);
    settings = Settings.read(data);
    ctrl = RemoteCtrl.open(data);
    records = new InstanceRecords(data, cluster, settings, ctrl.ctrl());
  }

  /** The records of a running pool, or else this host's copies. */
  static List<InstanceRecord> list(Path data) {
    ClusterIdentity.require(data);
    if (!DataDirectory.inUse(data)) {
      return InstanceDirectory.records(data);
    }
    try (InstanceAdmin admin = new InstanceAdmin(data)) {
      return admin.all();
    }
  }

  Path data() {
    return data;
  }

  ClusterIdentity cluster() {
    return cluster;
  }

  Settings settings() {
    return settings;
  }

  InstanceRecords records() {
    return records;
  }

  InstanceDirectory directory(String name) {
    return new InstanceDirectory(data, name);
  }

  /** Whether PolarCtrl keeps records, which it does from format level 0.6. */
  boolean hasRecords() {
    return !InstanceDirectory.records(data).stream().allMatch(InstanceRecord::isLocal)
        || (within(REPORT_LIMIT, () -> records.supported().isPresent())
            && records.supported().orElse(false));
  }

  void requireRecords() {
    if (!hasRecords()) {
      throw new StartException(
          "instances need format level 0.6; see `polarj upgrade status`, and run `polarj upgrade finalize`");
    }
  }

  List<InstanceRecord> all() {
    Map<String, InstanceRecord> all = new TreeMap<>();
    InstanceDirectory.records(data).stream()
        .filter(InstanceRecord::isLocal)
        .forEach(record -> all.put(record.name(), record));
    if (hasRecords()) {
      records.read().records().forEach(record -> all.put(record.name(), record));
    }
    return List.copyOf(all.values());
  }

  Optional<InstanceRecord> find(String name) {
    String valid = directory(InstanceDirectory.nameIn(name)).name();
    return all().stream()
        .filter(record ->
            record.name().equals(valid) && (name.equals(valid) || name.equals(record.scope())))
        .findAny();
  }

  InstanceRecord require(String name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  /** Refuses a local branch too. */
  InstanceRecord requireRegistered(String name) {
    requireRecords();
    InstanceRecord record = require(name);
    if (record.isLocal()) {
      throw new StartException(
          name + " has not been imported; see the log of `polarj up`, or use `polarj branch`");
    }
    return record;
  }

  static StartException missing(String name) {
    return new StartException("there is no instance " + name + "; see `polarj instance list`");
  }

  /** Refuses settings with which the instance could not start, or would harm another. */
  Settings checkedSettings(InstanceRecord record) {
    Settings own = settings.forInstance(record);
    new FileAccess(data, cluster, settings).requireSeparate(record);
    cluster.hosts().reportReplicas(own.get(ClientKeys.PROXY_REPORT_REPLICAS));
    for (String location : BackupTargets.configuredLocations(own)) {
      TargetUsers.requireExclusive(data, directory(record.name()).path(), location);
      BackupTargets.open(location, own).close();
    }
    return own;
  }

  void requireFreePort(int port) {
    if (port < 1 || port > PortRange.MAX_PORT) {
      throw new StartException("--port " + port + " is not in 1.." + PortRange.MAX_PORT);
    }
    String owner =
        InstanceDirectory.readableRecords(data).stream()
            .filter(it -> it.spec().hasPort(port))
            .findFirst()
            .map(it -> "instance " + it.name() + " has it, so ")
            .orElse("");
    Ports.checkFree(
        settings.get(ClientKeys.MYSQL_HOST), port, owner + "choose another one with --port");
  }

  /** Only the creating command may change an instance that has no database yet. */
  InstanceRecord change(InstanceRecord record, UnaryOperator<InstanceRecord> change) {
    return apply(
        record,
        now -> {
          if (!now.state().hasDatabase()) {
            throw new StartException(
                now.name() + " is incomplete; wait for its creation, or delete it");
          }
          return change.apply(now);
        });
  }

  InstanceRecord apply(InstanceRecord record, UnaryOperator<InstanceRecord> change) {
    InstanceRecord wanted =
        records.update(record, change).orElseThrow(() -> missing(record.name()));
    if (!within(HOSTS_LIMIT, () -> pendingHosts(wanted).isEmpty())) {
      throw new StartException(
          "the change of %s is stored, but %s have not applied it yet; see their logs"
              .formatted(record.name(), pendingHosts(wanted)));
    }
    List<String> down = new ArrayList<>(wanted.spec().hosts());
    down.removeAll(liveHosts(wanted));
    if (wanted.state() == InstanceState.RUNNING && down.equals(wanted.spec().hosts())) {
      throw new StartException(
          "the change of %s is stored, but its hosts %s are down; start one, or use `polarj instance set --hosts`"
              .formatted(record.name(), down));
    }
    down.forEach(host ->
        System.err.println(
            "warning: host " + host + " is down, and applies the change when it returns"));
    return wanted;
  }

  private List<String> pendingHosts(InstanceRecord wanted) {
    InstanceRecord now = records.refresh(wanted).orElseThrow(() -> missing(wanted.name()));
    if (now.state() != wanted.state() && !(now.state().isStarted() && wanted.state().isStarted())) {
      throw new StartException(
          "another command has changed %s, which is now %s".formatted(now.name(), now.state()));
    }
    if (!now.problems().isEmpty()) {
      throw new StartException(
          "the change of %s is stored and will be retried, but it failed on %s; see %s there"
              .formatted(
                  now.name(),
                  String.join("; ", now.problems()),
                  directory(now.name()).path().resolve("log")));
    }
    boolean waking = now.state().holdsClients() && now.wakeMillis() == InstanceRecord.AT_ONCE;
    return liveHosts(wanted).stream().filter(host -> waking || !now.answeredBy(host)).toList();
  }

  private Set<String> liveHosts(InstanceRecord record) {
    Set<String> hosts = new TreeSet<>(record.isLocal() ? List.of() : records.read().liveHosts());
    hosts.add(cluster.hosts().self().name());
    return hosts;
  }

  /** An incomplete instance has nothing to keep. Returns whether the volume is kept. */
  boolean delete(InstanceRecord record, boolean purge) {
    if (record.state().hasDatabase()) {
      change(record, now -> now.next(InstanceState.DELETED));
      if (!purge) {
        return true;
      }
    }
    records.update(record, now -> now.next(InstanceState.PURGING));
    try (VolumeAdmin volumes = new VolumeAdmin(data)) {
      volumes.await(
          "purging " + record.name(),
          record.name(),
          () ->
              records.refresh(record).isEmpty()
                  && directory(record.name())
                      .read()
                      .filter(copy -> copy.id() == record.id())
                      .isEmpty());
      directory(record.name()).finishDeletion();
      if (record.origin().isClone()) {
        volumes.settledSnapshots(record.origin().parent());
      }
    }
    return false;
  }

  /** The URL of one of the instance's ports, on a host that runs it. */
  String url(InstanceRecord record, int port) {
    List<String> hosts = record.spec().hosts();
    return "jdbc:mysql://%s:%d/"
        .formatted(
            hosts.contains(cluster.hosts().self().name())
                ? settings.sqlHost()
                : cluster.hosts().named(hosts.getFirst()).address(),
            port);
  }

  static boolean within(Duration limit, BooleanSupplier condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }

  @Override
  public void close() {
    ctrl.close();
  }
}
