package io.polarj.server.role;

import io.polarj.engine.instance.SpareSpace;
import io.polarj.engine.logservice.LogDirectory;
import io.polarj.engine.logservice.LogExport;
import io.polarj.engine.logservice.LogStorage;
import io.polarj.engine.replay.LogModeMarker;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.mount.FileNews;
import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.pfs.polarswitch.PolarCtrlFence;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.pfs.shortcircuit.ShortCircuitDevice;
import io.polarj.pfs.volume.Mkfs;
import io.polarj.pfs.volume.MkfsOptions;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.VolumeLocks;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.LockSettings;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.CtrlException;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.WriterLease;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.VolumeKeys;
import io.polarj.server.config.VolumeNeeds;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's access to the shared volume: a PolarSwitch (its own or the host's), a loop, the mount
 * and, on the writer, the lease. Closing releases them in order.
 */
public final class VolumeAccess implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeAccess.class);
  private static final Duration LIMIT = Duration.ofSeconds(90);

  private static final SecureRandom RANDOM = new SecureRandom();

  private final ThreadLoop loop;
  private final boolean ownsLoop;
  private final Network network;
  private final PolarCtrlClient client;
  private final VolumeInfo volume;
  private final WriterLease lease;
  private final FencedDevice device;

  /** The device under the mount: {@code device}, or one that adds short-circuit reads to it. */
  private final VolumeDevice mounted;

  private final PfsVolume mount;
  private final ClusterIdentity cluster;
  private LogStorage logStorage;
  private VolumeGrowth growth;
  private DiskHeadroom disks;

  private VolumeAccess(
      ThreadLoop loop,
      boolean ownsLoop,
      Network network,
      PolarCtrlClient client,
      VolumeInfo volume,
      WriterLease lease,
      FencedDevice device,
      VolumeDevice mounted,
      PfsVolume mount,
      ClusterIdentity cluster) {
    this.cluster = cluster;
    this.loop = loop;
    this.ownsLoop = ownsLoop;
    this.network = network;
    this.client = client;
    this.volume = volume;
    this.lease = lease;
    this.device = device;
    this.mounted = mounted;
    this.mount = mount;
  }

  /** Mounts the cluster's volume read-only. */
  public static VolumeAccess readOnly(
      String name, ClusterIdentity cluster, Networks networks, ThreadLoop shared) {
    return open(
        name,
        cluster,
        networks,
        shared,
        null,
        client -> find(client, cluster),
        (_, _, _) -> null,
        () -> {},
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Mounts the volume read-write under a new epoch, creating and formatting it if needed. {@code
   * onLost} runs when another node becomes the writer.
   */
  public static VolumeAccess readWrite(
      String name,
      ClusterIdentity cluster,
      Networks networks,
      ThreadLoop shared,
      Settings settings,
      Runnable onLost) {
    return open(
            name,
            cluster,
            networks,
            shared,
            null,
            client -> findOrCreate(client, cluster, settings),
            (loop, client, volume) ->
                Await.done(
                    "becoming the writer of volume " + volume.name(),
                    WriterLease.acquire(loop, client, volume.id(), name, true, onLost),
                    LIMIT),
            onLost,
            Optional.empty(),
            Optional.empty())
        .growing(settings);
  }

  /**
   * Mounts the volume read-write under an epoch that the caller has just been granted. Writers wait
   * meanwhile, so the mount uses the lease's open connections to PolarCtrl, and the metadata that
   * this node's {@code reader} has {@linkplain #prepareSuccessor prepared}.
   */
  public static VolumeAccess readWrite(
      String name,
      ClusterIdentity cluster,
      Networks networks,
      ThreadLoop loop,
      Settings settings,
      WriterLease lease,
      Optional<ShortCircuitDevice.Options> shortCircuit,
      Optional<VolumeAccess> reader) {
    return open(
            name,
            cluster,
            networks,
            loop,
            lease.client(),
            client -> find(client, cluster),
            (_, _, _) -> lease,
            () -> {},
            shortCircuit,
            reader)
        .growing(settings);
  }

  private VolumeAccess growing(Settings settings) {
    growth = new VolumeGrowth(client, volume, mount, settings.get(VolumeKeys.VOLUME_SIZE_MAX));
    mount.whenFull(growth::growFor);
    // A local branch may have the PolarCtrl of release 0.5, which knows no scopes.
    String scope = cluster.instance().isLocal() ? "" : cluster.instance().scope();
    disks = new DiskHeadroom(client, scope, volume.replicas(), cluster.usesLog());
    return this;
  }

  /** Makes a read-only mount keep the metadata that this node needs if it is promoted. */
  public void prepareSuccessor() {
    mount.prepareSuccessor();
  }

  /** What limits a read-write volume apart from its present size. Does not block. */
  public SpareSpace.Capacity capacity() {
    return new SpareSpace.Capacity(growth.reachableBytes(), disks.bytes());
  }

  /** Grows a read-write volume in the background if it is filling up. */
  public void checkGrowth() {
    growth.check();
  }

  /** Supplies the writer's lease, or null for a read-only mount. */
  private interface LeaseSource {
    WriterLease acquire(ThreadLoop loop, PolarCtrlClient client, VolumeInfo volume);
  }

  private static VolumeAccess open(
      String name,
      ClusterIdentity cluster,
      Networks networks,
      ThreadLoop shared,
      PolarCtrlClient sharedClient,
      Function<PolarCtrlClient, VolumeInfo> lookup,
      LeaseSource leases,
      Runnable onLost,
      Optional<ShortCircuitDevice.Options> shortCircuit,
      Optional<VolumeAccess> reader) {
    ThreadLoop loop = shared == null ? networks.startLoop("polarswitch-" + name) : shared;
    Network network = networks.forNode(loop);
    PolarCtrlClient client =
        sharedClient == null
            ? new PolarCtrlClient(loop, network, cluster.polarCtrl())
            : sharedClient;
    FencedDevice device = null;
    try {
      VolumeInfo volume = lookup.apply(client);
      WriterLease lease = leases.acquire(loop, client, volume);
      boolean writer = lease != null;
      device = openDevice(name, networks, loop, network, client, volume, lease);
      if (!cluster.hosts().otherAddresses().isEmpty()) {
        device.runsOn(cluster.host());
      }
      if (!Mkfs.formatted(device)) {
        if (!writer) {
          throw new IOException("no primary has formatted it yet");
        }
        Mkfs.run(
            device,
            MkfsOptions.forVolume(volume.sizeBytes()).forAnyFiles(volume.sizeBytes()),
            RANDOM.nextLong(),
            SystemClock.INSTANCE.wallMillis());
      }
      VolumeDevice mounted =
          shortCircuit.isEmpty()
              ? device
              : new ShortCircuitDevice(device, volume, loop, network, shortCircuit.get());
      PfsVolume mount;
      if (writer) {
        VolumeLock lock = lock(name, loop, client, volume, device, lease, onLost);
        mount =
            reader.isPresent()
                ? reader.get().mount.mountSuccessor(mounted, lock)
                : PfsVolume.mountReadWrite(mounted, lock, SystemClock.INSTANCE);
        mount.named(volume.name());
        FileNews.publishChanges(mount, loop, client, volume.id());
      } else {
        mount = PfsVolume.mountReadOnly(mounted, SystemClock.INSTANCE);
        mount.pollEarlyOn(Thread::startVirtualThread);
      }
      device.waitForStorage();
      return new VolumeAccess(
          loop, shared == null, network, client, volume, lease, device, mounted, mount, cluster);
    } catch (IOException | StartException e) {
      if (device != null) {
        device.close();
      }
      network.close();
      if (shared == null) {
        loop.close();
      }
      throw e instanceof StartException refusal
          ? refusal
          : new StartException("mounting volume " + cluster.volume() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Does not wait for the previous lock holder's lease: only this process has the new epoch, so a
   * writer with an older one is already fenced.
   */
  private static VolumeLock lock(
      String name,
      ThreadLoop loop,
      PolarCtrlClient client,
      VolumeInfo volume,
      FencedDevice device,
      WriterLease lease,
      Runnable onLost)
      throws IOException {
    return VolumeLocks.acquire(
        device,
        loop,
        PolarCtrlFence.granted(loop, client, device, volume, name, lease, onLost),
        LockRequest.withNewEpoch(
            new HostIdentity(VolumeLocks.CLUSTER_HOST, name), LockSettings.DEFAULT),
        new RandomStream(RANDOM.nextLong()));
  }

  /** Opens the device. {@code lease} is the writer's lease, or null for read-only access. */
  static FencedDevice openDevice(
      String name,
      Networks networks,
      ThreadLoop loop,
      Network network,
      PolarCtrlClient client,
      VolumeInfo volume,
      WriterLease lease) {
    long clientId = (RANDOM.nextLong() >>> 1) | 1;
    return Await.done(
        "opening volume " + volume.name(),
        networks
            .volumes(loop, network, client, name)
            .open(new VolumeOpener.Request(volume, lease == null ? 0 : lease.epoch(), 0, clientId)),
        LIMIT);
  }

  /**
   * Looks up the cluster's volume, which must exist. A later volume of the same name does not
   * count.
   */
  public static VolumeInfo find(PolarCtrlClient client, ClusterIdentity cluster) {
    return lookUp(client, cluster)
        .filter(found ->
            cluster.instance().registered().stream().allMatch(it -> it.volume() == found.id()))
        .orElseThrow(() -> new StartException("volume " + cluster.volume() + " does not exist"));
  }

  /**
   * Looks up the cluster's volume, and creates it if it is missing. A further instance's must
   * exist.
   */
  public static VolumeInfo findOrCreate(
      PolarCtrlClient client, ClusterIdentity cluster, Settings settings) {
    if (!cluster.instance().isDefault()) {
      return find(client, cluster);
    }
    VolumeInfo found = lookUp(client, cluster).orElseGet(() -> create(client, cluster, settings));
    if (found.replicas() != settings.copies()) {
      LOG.warn(
          "storage.copies is {}, but the volume keeps the {} copies that it was created with",
          settings.copies(),
          found.replicas());
    }
    return found;
  }

  private static Optional<VolumeInfo> lookUp(PolarCtrlClient client, ClusterIdentity cluster) {
    try {
      return Optional.of(new BlockingPolarCtrl(client).findVolume(cluster.volume()));
    } catch (CtrlException e) {
      if (e.status() == CtrlStatus.NOT_FOUND) {
        return Optional.empty();
      }
      throw new StartException("volume " + cluster.volume() + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new StartException("polarctrl does not answer: " + e.getMessage(), e);
    }
  }

  private static VolumeInfo create(
      PolarCtrlClient client, ClusterIdentity cluster, Settings settings) {
    VolumeNeeds needs = new VolumeNeeds(settings);
    needs.check();
    try {
      return new BlockingPolarCtrl(client)
          .createVolume(
              cluster.volume(), settings.volumeBytes(), settings.chunkBytes(), settings.copies())
          .volume();
    } catch (IOException e) {
      throw new StartException(
          "creating the volume with " + needs.describe() + ": " + e.getMessage(), e);
    }
  }

  public PfsVolume fileSystem() {
    return mount;
  }

  /** The volume's database. It can be used until this object is closed. */
  public DatabaseStorage storage(Settings settings) {
    return cluster.usesLog() ? logStorage(settings) : DatabaseStorage.onVolume(mount);
  }

  /** If this is a clone of a database in log mode, copies the redo and the pages into it. */
  public void fillClone(Settings settings) throws IOException {
    if (!cluster.instance().isDefault() && LogModeMarker.exists(mount)) {
      LogExport.fillClone(logStorage(settings));
    }
  }

  /** If the database was opened or cloned from page servers, compares their copies. */
  public synchronized List<String> comparePageServers() throws IOException {
    return logStorage == null ? List.of() : logStorage.compareCopies();
  }

  private synchronized LogStorage logStorage(Settings settings) {
    if (logStorage == null) {
      // Epoch 0 is never current, so a clone cannot take over the original's log.
      LogDirectory directory =
          new CtrlLogDirectory(client, cluster.instance().isDefault() ? epoch() : 0);
      logStorage =
          new LogStorage(
              mount, loop, network, directory, CtrlLogDirectory.settings(cluster, settings));
    }
    return logStorage;
  }

  private synchronized void closeLogStorage() {
    if (logStorage != null) {
      logStorage.close();
    }
  }

  /**
   * Lets requests use the formats of the database's level. An instance's level can be ahead of the
   * pool's, whose ChunkServers it shares, so it is limited to the level that the pool guarantees.
   */
  public void allowFormats(FormatLevel level) {
    allowFileSystemFormats(level);
    if (cluster.instance().isDefault()) {
      mounted.allowFormats(level);
    } else if (!cluster.instance().isLocal()) {
      mounted.allowFormats(FormatLevel.min(level, cluster.guaranteedLevel()));
    }
  }

  /** Only the database's nodes read these formats, so a standby may use them too. */
  public void allowFileSystemFormats(FormatLevel level) {
    mount.allowFormats(level);
  }

  public ThreadLoop loop() {
    return loop;
  }

  public Network network() {
    return network;
  }

  public PolarCtrlClient polarCtrl() {
    return client;
  }

  public VolumeInfo volume() {
    return volume;
  }

  /** The writer's epoch; 0 for a read-only mount. */
  public long epoch() {
    return lease == null ? 0 : lease.epoch();
  }

  /** Stops waiting for unavailable storage, before shutdown. Until then, I/O waits indefinitely. */
  public void restoreTimeout() {
    device.restoreTimeout();
  }

  @Override
  public void close() {
    closeLogStorage();
    try {
      mount.close();
    } catch (IOException e) {
      throw new StartException("unmounting: " + e.getMessage(), e);
    } finally {
      try (ThreadLoop _ = ownsLoop ? loop : null;
          network) {
        if (lease != null) {
          Await.done("releasing the volume", lease.release(), Duration.ofSeconds(15));
        }
      }
    }
  }
}
