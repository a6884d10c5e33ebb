package io.polarj.verify.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.store.MemoryCtrlStore;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.role.VolumeAccess;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.Tcp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The storage of one site: {@link StorageHost}s, and PolarCtrl on another machine. */
@NullMarked
final class Pool {
  private final SimOs os;
  private final Tcp tcp;
  private final Settings settings;
  private final ClusterIdentity identity;
  private final List<StorageHost> hosts = new ArrayList<>();
  private final Machine ctrlMachine;
  private final MemoryCtrlStore ctrlStore = new MemoryCtrlStore();

  /** {@code site} selects the addresses, and {@code prefix} begins the names of the machines. */
  Pool(
      SimOs os,
      Tcp tcp,
      int site,
      String prefix,
      int hostCount,
      Settings settings,
      RandomStream random) {
    this.os = os;
    this.tcp = tcp;
    this.settings = settings;
    TopologyFile file = topologyFile(site, hostCount);
    identity = file.identity("ctrl");
    ctrlMachine = tcp.attach(new Machine(os, prefix + "ctrl", identity.host()));
    for (int number = 1; number <= hostCount; number++) {
      String name = "host" + number;
      ClusterIdentity own = file.identity(name);
      Machine machine = tcp.attach(new Machine(os, prefix + name, own.host()));
      hosts.add(new StorageHost(tcp, machine, own, settings, random.split(name)));
    }
    hosts.forEach(Substitutes::attachDisk);
  }

  private static TopologyFile topologyFile(int site, int hostCount) {
    StringBuilder text =
        new StringBuilder(
            """
            cluster.id = 5%1$d
            [host ctrl]
            id = 99
            address = 127.0.%1$d.99
            roles = polarctrl
            """
                .formatted(site));
    for (int number = 1; number <= hostCount; number++) {
      text.append(
          """
          [host host%2$d]
          id = %2$d
          address = 127.0.%1$d.%2$d
          roles = storage, database, proxy
          """
              .formatted(site, number));
    }
    try {
      return TopologyFile.parse(Path.of(TopologyFile.FILE), text.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts storage, and creates the default instance's volume. */
  void create() {
    repair();
    PolarCtrlClient polarCtrl = client();
    Waits.retry("no volume", () -> VolumeAccess.findOrCreate(polarCtrl, identity, settings));
  }

  /** A client in the calling process. */
  PolarCtrlClient client() {
    return new PolarCtrlClient(os.process().loop(), callersNetwork(), identity.polarCtrl());
  }

  /** Watches an election from the calling process. */
  TopologyClient watch(String election, long clientId, Consumer<TopologyView> observer) {
    return new TopologyClient(
        os.process().loop(), callersNetwork(), identity.polarCtrl(), election, clientId, observer);
  }

  private MessageNetwork callersNetwork() {
    return new MessageNetwork(tcp, os.process(), os.process().loop());
  }

  void repair() {
    startPolarCtrl();
    hosts.forEach(StorageHost::repair);
  }

  private void startPolarCtrl() {
    if (!ctrlMachine.processes().isEmpty()) {
      return;
    }
    SimProcess process = ctrlMachine.start("polarctrl");
    var _ =
        PolarCtrlServer.start(
                process.loop(),
                new MessageNetwork(tcp, process, process.loop()),
                identity.polarCtrl(),
                ctrlStore,
                CtrlSettings.forCluster(identity.clusterId()).withMoves(settings.moves()))
            .whenComplete((_, error) -> {
              if (error != null) {
                os.fail("PolarCtrl did not start", error);
              }
            });
  }

  Tcp tcp() {
    return tcp;
  }

  ClusterIdentity identity() {
    return identity;
  }

  List<StorageHost> hosts() {
    return hosts;
  }

  Machine ctrlMachine() {
    return ctrlMachine;
  }

  Settings settings() {
    return settings;
  }
}
