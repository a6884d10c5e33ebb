package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.HostMemory;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.StartException;
import io.polarj.server.config.SupportedPlatform;
import io.polarj.server.config.VolumeKeys;
import io.polarj.server.security.GeneratedCertificate;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of this host's part of a cluster. It locks the data directory, and checks everything
 * that it can check locally before it changes the directory or starts a role.
 *
 * @param processes whether each role gets a process of its own
 * @param dedicated whether the sizes follow the machine; empty to keep the directory's choice
 */
public record ClusterStart(
    Path data,
    TopologySource source,
    boolean processes,
    Optional<StandbySetup> standby,
    Optional<Boolean> dedicated) {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterStart.class);

  public ClusterStart(
      Path data, TopologySource source, boolean processes, Optional<StandbySetup> standby) {
    this(data, source, processes, standby, Optional.empty());
  }

  /** A cluster of one host. */
  public ClusterStart(Path data, int readers, int port, boolean processes) {
    this(data, readers, port, processes, Optional.empty());
  }

  public ClusterStart(
      Path data, int readers, int port, boolean processes, Optional<StandbySetup> standby) {
    this(data, TopologySource.options(readers, port), processes, standby);
  }

  /** The arguments with which another process performs this start. */
  List<String> arguments() {
    List<String> arguments = new ArrayList<>(List.of("up", "--data", data.toString()));
    arguments.addAll(source.arguments());
    arguments.add(processes ? "--processes" : "--no-processes");
    dedicated.ifPresent(on -> arguments.add(on ? "--dedicated" : "--no-dedicated"));
    standby.ifPresent(
        setup -> arguments.addAll(List.of("--standby-of", setup.source().toString())));
    standby.filter(StandbySetup::reseed).ifPresent(_ -> arguments.add("--reseed"));
    return arguments;
  }

  /** Returns when the roles serve. {@code progress} receives each step. */
  public Cluster run(Consumer<String> progress) {
    return run(progress, Optional.empty());
  }

  /**
   * On one host, {@code beforeClients} gets a loopback port of the primary before any other client
   * port opens.
   */
  public Cluster run(Consumer<String> progress, Optional<IntConsumer> beforeClients) {
    return run(progress, beforeClients, RoleHosting.PROCESSES);
  }

  /** The same, for a caller that decides where further instances run. */
  public Cluster run(
      Consumer<String> progress, Optional<IntConsumer> beforeClients, RoleHosting instances) {
    SupportedPlatform.require();
    DataDirectory directory = DataDirectory.open(data);
    Supervisor supervisor = null;
    try {
      HostPlan plan = ConfigurationException.checking(this::configure);
      BackupTargets.archive(plan.settings())
          .ifPresent(store -> progress.accept("redo archive " + store.location()));
      BackupTargets.checkScheduled(plan.settings());
      prepare(directory, plan);
      progress.accept(MemoryPlan.of(plan, processes).describe(HostMemory.totalBytes()));
      Launcher launcher =
          (processes ? RoleHosting.PROCESSES : RoleHosting.THREADS)
              .launcher(data, plan.cluster(), plan.settings(), plan.stopLimit());
      supervisor = new Supervisor(plan, launcher, instances, directory, progress);
      supervisor.start(standby, beforeClients);
      return supervisor;
    } catch (RuntimeException e) {
      RunningRoles.closeInOrder(supervisor == null ? directory : supervisor);
      throw e;
    }
  }

  private boolean isDedicated() {
    return dedicated.orElseGet(() -> HostSizes.isDedicated(data) || source.dedicatesHost(data));
  }

  private HostPlan sized(HostPlan plan) {
    HostSizes sizes =
        isDedicated()
            ? new DedicatedSizes(plan, processes, Machine.of(plan)).choose()
            : HostSizes.NONE;
    return plan.withSettings(plan.settings().withHostSizes(sizes));
  }

  private HostPlan configure() {
    HostPlan plan = sized(source.read(data));
    ClusterIdentity.requireMode(
        plan.cluster().mode(), plan.settings().get(VolumeKeys.STORAGE_MODE));
    plan.settings().warnings().forEach(LOG::warn);
    BackupTargets.keyWarning(plan.settings()).ifPresent(LOG::warn);
    long heapBytes = processes ? Long.MAX_VALUE : Runtime.getRuntime().maxMemory();
    if (processes) {
      MemoryPlan.requireProcessHeap(plan.settings());
    }
    MemoryPlan memory = MemoryPlan.of(plan, processes);
    memory.requireFits(HostMemory.totalBytes(), heapBytes);
    memory.warnings(HostMemory.totalBytes(), heapBytes).forEach(LOG::warn);
    DescriptorLimit.warning(plan, processes).ifPresent(LOG::warn);
    Founding.checkFounder(plan, standby);
    return plan;
  }

  /** The identity is written last: a directory that has one also has its topology. */
  private void prepare(DataDirectory directory, HostPlan plan) {
    ClusterIdentity cluster = plan.cluster();
    ClusterIdentity previous = ClusterIdentity.read(data);
    // A proxy would refuse the names only after the other roles have started.
    cluster.hosts().reportReplicas(plan.settings().get(ClientKeys.PROXY_REPORT_REPLICAS));
    plan.checkMachine(previous != null);
    try {
      if (previous == null) {
        standby.ifPresent(setup -> setup.checkSource(plan.settings()));
        directory.restrictIfDedicated();
      }
      GeneratedCertificate.prepare(plan.settings(), previous == null);
      if (isDedicated()) {
        plan.settings().hostSizes().store(data);
      } else {
        HostSizes.remove(data);
      }
      source.store(data);
      if (previous == null) {
        cluster.write(data);
      }
    } catch (IOException e) {
      throw new StartException("cannot write to " + data + ": " + e, e);
    }
    KnownDisks disks = new KnownDisks(data, cluster);
    disks.startRecord(
        cluster.localChunkServers().stream()
            .filter(node -> previous != null && previous.localChunkServers().contains(node))
            .toList());
    disks.requireMajority();
    directory.writeSqlAddress(new Address(plan.settings().sqlHost(), plan.ports().primary()));
  }
}
