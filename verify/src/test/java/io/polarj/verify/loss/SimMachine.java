package io.polarj.verify.loss;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.logstore.protocol.Member;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimDisk;
import io.polarj.platform.sim.SimDiskImage;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.server.config.Host;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.store.DiskFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A simulated host with a ChunkServer and, in log mode, two log nodes and a page server. */
@NullMarked
final class SimMachine {
  private static final int PORTS = 5;
  private static final DiskGeometry GEOMETRY = DiskGeometry.of(8 << 20, 2 << 20, 64 << 10);

  final Host host;
  private final SimSite site;
  private final RandomStream random;
  private final List<SimLogMember> members = new ArrayList<>();
  private SimDiskImage image;
  private @Nullable SimProcess process;
  private @Nullable ChunkServer server;
  private @Nullable SimPrimary primary;

  SimMachine(SimSite site, Host host) {
    this.site = site;
    this.host = host;
    this.random = site.random.split(host.name());
    replace();
  }

  /** Replaces the stopped machine with an empty one. */
  void replace() {
    image = new SimDiskImage(GEOMETRY.deviceBytes(), random.split("disk" + random.nextLong()));
    SimScheduler installation = new SimScheduler(0);
    new DiskFormatter(new SimDisk(image, installation.newLoop("format", 0), random), null)
        .format(
            random.nextLong(),
            SimSite.CLUSTER,
            node(),
            GEOMETRY,
            false,
            (_, error) -> assertThat(error).isNull());
    installation.runUntil(Long.MAX_VALUE);
    members.clear();
    if (site.deployment.usesLog()) {
      members.add(new SimLogMember(ServiceKind.LOG_NODE, host.zone(), address(2), random));
      members.add(new SimLogMember(ServiceKind.LOG_NODE, host.zone(), address(3), random));
      members.add(new SimLogMember(ServiceKind.PAGE_SERVER, host.zone(), address(4), random));
    }
  }

  int node() {
    return host.disks().firstKey();
  }

  private Address address(int port) {
    return new Address(host.address(), port);
  }

  List<Address> addresses() {
    return IntStream.rangeClosed(1, PORTS).mapToObj(this::address).toList();
  }

  boolean isRunning() {
    return process != null;
  }

  void start() {
    SimProcess started = new SimProcess(site, address(1));
    ChunkServerConfig config =
        ChunkServerConfig.of(
                SimSite.CLUSTER,
                node(),
                address(1),
                host.failureDomain(),
                List.of(SimSite.POLARCTRL))
            .with(builder -> {
              builder.heartbeatMillis = 250;
              builder.reserveBlocks = 2;
              builder.raft =
                  builder.raft.with(raft -> {
                    raft.heartbeatMillis = 200;
                    raft.electionMinMillis = 800;
                    raft.electionMaxMillis = 1_400;
                  });
            });
    ChunkServer starting =
        new ChunkServer(
            config,
            started.loop,
            started.network,
            new SimDisk(image, started.loop, random),
            null,
            random.split("server" + random.nextLong()));
    started.loop.execute(() -> starting.start((_, error) -> assertThat(error).isNull()));
    process = started;
    server = starting;
    members.forEach(member -> member.start(site));
  }

  SimPrimary startPrimary() {
    primary = new SimPrimary(site, host.node(), new SimProcess(site, address(PORTS)));
    return primary;
  }

  /** Cuts the power. */
  void crash() {
    requireNonNull(process).kill();
    requireNonNull(server).close();
    process = null;
    server = null;
    image.crash();
    members.forEach(SimLogMember::crash);
    if (primary != null) {
      primary.stop();
    }
  }

  /** The replicas on its disk, as they see themselves. */
  List<ChunkReport> replicas() {
    return server == null || server.disk() == null ? List.of() : server.reports();
  }

  /** Whether it runs that log node or page server, with its data. */
  boolean serves(Member member) {
    return isRunning() && members.stream().anyMatch(local -> local.serves(member));
  }
}
