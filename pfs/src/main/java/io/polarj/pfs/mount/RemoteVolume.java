package io.polarj.pfs.mount;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.pfs.polarswitch.PolarCtrlFence;
import io.polarj.pfs.polarswitch.RouteSource;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.pfs.polarswitch.ring.DaemonDevice;
import io.polarj.pfs.volume.Mkfs;
import io.polarj.pfs.volume.MkfsOptions;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.VolumeLocks;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.LockSettings;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.CodecRegistry;
import io.polarj.platform.net.Network;
import io.polarj.platform.net.TcpNetwork;
import io.polarj.platform.net.TcpSettings;
import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.CtrlException;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.WriterLease;
import io.polarj.polarctrl.protocol.CtrlCodec;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.storage.protocol.codec.StorageCodec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A volume of a running cluster, mounted in this process with its own loop, network and
 * PolarSwitch. The volume's lock (Disk Paxos) elects the writer, which then has PolarCtrl raise the
 * epoch. A refusal names the owner. Thread-safe; calls block.
 */
public final class RemoteVolume implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteVolume.class);
  private static final long LIMIT_SECONDS = 60;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final String name;
  private final ClusterAddress cluster;
  private final ThreadLoop loop;
  private final Network network;
  private final PolarCtrlClient client;
  private Closeable releaseEpoch = () -> {};
  private String warning = "";
  private FencedDevice device;
  private volatile PfsVolume mounted;
  private volatile boolean closed;

  private RemoteVolume(
      String name, ClusterAddress cluster, Function<ThreadLoop, Network> networks) {
    this.name = name;
    this.cluster = cluster;
    this.loop = ThreadLoop.start("volume-" + name);
    this.network = networks.apply(loop);
    this.client = new PolarCtrlClient(loop, network, cluster.polarCtrl());
  }

  /** Creates networks for a cluster that uses TCP. */
  public static Function<ThreadLoop, Network> tcp(ClusterAddress cluster) {
    return loop ->
        new TcpNetwork(
            loop,
            new CodecRegistry(new StorageCodec(), new CtrlCodec()),
            TcpSettings.forCluster(cluster.clusterId()));
  }

  @FunctionalInterface
  private interface Step {
    void on(RemoteVolume volume) throws IOException;
  }

  private static RemoteVolume open(
      String name, ClusterAddress cluster, Function<ThreadLoop, Network> networks, Step step)
      throws IOException {
    RemoteVolume volume = new RemoteVolume(name, cluster, networks);
    try {
      step.on(volume);
      return volume;
    } catch (IOException | RuntimeException e) {
      try (volume) {
        throw e;
      }
    }
  }

  /**
   * Opens the volume's raw blocks read-only, without mounting. {@code snapshot} selects a snapshot,
   * or is 0 for the current content.
   */
  public static RemoteVolume device(
      String name, ClusterAddress cluster, Function<ThreadLoop, Network> networks, int snapshot)
      throws IOException {
    return open(name, cluster, networks, volume -> volume.openForReading(snapshot));
  }

  /** Mounts the volume read-only. The mount follows the writer. */
  public static RemoteVolume readOnly(
      String name, ClusterAddress cluster, Function<ThreadLoop, Network> networks)
      throws IOException {
    return snapshot(name, cluster, networks, 0);
  }

  /** Mounts a snapshot of the volume read-only, or its current content if {@code snapshot} is 0. */
  public static RemoteVolume snapshot(
      String name, ClusterAddress cluster, Function<ThreadLoop, Network> networks, int snapshot)
      throws IOException {
    return open(name, cluster, networks, volume -> volume.mountReadOnly(snapshot));
  }

  /**
   * Mounts the intact part of a damaged volume or snapshot, without following a writer. {@code
   * report} receives the losses.
   */
  public static RemoteVolume damaged(
      String name,
      ClusterAddress cluster,
      Function<ThreadLoop, Network> networks,
      int snapshot,
      Consumer<String> report)
      throws IOException {
    return open(
        name,
        cluster,
        networks,
        volume -> {
          volume.openForReading(snapshot);
          volume.mounted = PfsVolume.mountDamaged(volume.device, SystemClock.INSTANCE, report);
        });
  }

  /**
   * Mounts the volume read-write as {@code owner}. Fails with EBUSY, naming the current writer,
   * unless {@code takeOver} is set, which fences that writer.
   */
  public static RemoteVolume readWrite(
      String name,
      ClusterAddress cluster,
      Function<ThreadLoop, Network> networks,
      String owner,
      boolean takeOver)
      throws IOException {
    return open(name, cluster, networks, volume -> volume.mountReadWrite(owner, takeOver));
  }

  /**
   * Locks the volume, verifies its file system, and repairs it if necessary. Fails with EBUSY,
   * naming the current writer. {@code readData} also reads every block of every file.
   */
  public static FsckReport repair(
      String name,
      ClusterAddress cluster,
      Function<ThreadLoop, Network> networks,
      String owner,
      boolean readData)
      throws IOException {
    try (RemoteVolume volume = device(name, cluster, networks, 0)) {
      return volume.own(volume.find(), owner, false, lock -> volume.repair(lock, readData));
    }
  }

  private FsckReport repair(VolumeLock lock, boolean readData) throws IOException {
    FsckReport found = Fsck.verify(device, readData);
    boolean unusable = found.hopeless() && found.blocks() == 0;
    FsckReport report = found.clean() || unusable ? found : Fsck.repair(device, lock, readData);
    await("releasing", lock.release());
    return report;
  }

  /**
   * Creates a volume with an empty file system. An existing volume is formatted if it has no file
   * system, and rejected with EEXIST otherwise. Returns PolarCtrl's warning, or an empty string.
   */
  public static String make(
      String name,
      ClusterAddress cluster,
      Function<ThreadLoop, Network> networks,
      String owner,
      NewVolume size)
      throws IOException {
    try (RemoteVolume volume = open(name, cluster, networks, made -> made.create(owner, size))) {
      LOG.info("volume {} is created and formatted", volume.name);
      return volume.warning;
    }
  }

  /**
   * The parameters of a new volume. {@code blockBytes} is its file system's block size, and {@code
   * files} its initial file capacity. 0 selects the default for either.
   */
  public record NewVolume(long bytes, long chunkBytes, int replicas, int blockBytes, long files) {
    MkfsOptions format(long volumeBytes) {
      MkfsOptions suitable =
          files == 0
              ? MkfsOptions.forVolume(volumeBytes)
              : MkfsOptions.forVolume(volumeBytes, files);
      return blockBytes == 0
          ? suitable.forAnyFiles(volumeBytes)
          : suitable.withBlocksOf(blockBytes);
    }
  }

  private void mountReadOnly(int snapshot) throws IOException {
    VolumeInfo info = openForReading(snapshot);
    requireFormatted();
    mounted = PfsVolume.mountReadOnly(device, SystemClock.INSTANCE);
    if (snapshot == 0) {
      JournalWatch watch = new JournalWatch(loop, Thread::startVirtualThread, this::poll);
      loop.execute(watch::start);
      client.watchFiles(info.id(), watch::heard);
    }
  }

  /** A poll that finds no changes reads four sectors. */
  private void poll() {
    try {
      if (!closed) {
        mounted.refresh();
      }
    } catch (IOException e) {
      if (!closed) {
        LOG.warn(
            "volume {}: cannot read its writer's changes at the moment: {}", name, e.getMessage());
      }
    }
  }

  private VolumeInfo openForReading(int snapshot) throws IOException {
    VolumeInfo info = find();
    if (snapshot < 0) {
      throw noSnapshot(snapshot);
    }
    openDevice(info, 0, snapshot);
    if (snapshot > 0) {
      requireSnapshot(snapshot);
    }
    return info;
  }

  /** The first read shows whether the chunks have the snapshot. */
  private void requireSnapshot(int snapshot) throws IOException {
    try {
      Mkfs.formatted(device);
    } catch (PfsException e) {
      throw e.errno() == Errno.ENODEV ? noSnapshot(snapshot) : e;
    }
  }

  private PfsException noSnapshot(int snapshot) {
    return new PfsException(
        Errno.ENOENT,
        "volume "
            + name
            + " has no snapshot "
            + snapshot
            + "; `polarj ctl snapshot list "
            + name
            + "` lists them");
  }

  /** Uses the host's PolarSwitch daemon if there is one, and otherwise an in-process switch. */
  private void openDevice(VolumeInfo info, long epoch, int snapshot) throws IOException {
    Path daemon = cluster.polarSwitch();
    String owner = "process " + ProcessHandle.current().pid();
    VolumeOpener opener =
        daemon == null
            ? VolumeOpener.direct(loop, network, RouteSource.of(client), SwitchSettings.DEFAULT)
            : DaemonDevice.opener(loop, daemon, owner, SwitchSettings.DEFAULT);
    long id = (RANDOM.nextLong() >>> 1) | 1;
    device = await("opening", opener.open(new VolumeOpener.Request(info, epoch, snapshot, id)));
  }

  private void mountReadWrite(String owner, boolean takeOver) throws IOException {
    VolumeInfo info = openForReading(0);
    requireFormatted();
    mounted =
        own(
            info,
            owner,
            takeOver,
            lock ->
                publishingChanges(
                    PfsVolume.mountReadWrite(device, lock, SystemClock.INSTANCE).named(info.name()),
                    info));
  }

  /** Notifies the volume's readers of file changes from now on. */
  private PfsVolume publishingChanges(PfsVolume files, VolumeInfo info) {
    FileNews.publishChanges(files, loop, client, info.id());
    return files;
  }

  /**
   * Turns a read-only mount into the volume's writer as {@link #readWrite} would, keeping its files
   * open. After a failure the mount stays read-only.
   */
  public synchronized void promote(String owner, boolean takeOver) throws IOException {
    try {
      mounted.checkPromotable();
    } catch (PfsException e) {
      throw new PfsException(e.errno(), "volume " + name + ": " + e.reason(), e);
    }
    VolumeInfo info = find();
    own(
        info,
        owner,
        takeOver,
        lock -> {
          mounted.promote(lock);
          return publishingChanges(mounted, info);
        });
  }

  /** Becomes the volume's writer and runs the action. */
  private <T> T own(VolumeInfo info, String owner, boolean takeOver, VolumeLocks.Use<T> use)
      throws IOException {
    PolarCtrlFence fence =
        await(
            "mounting for writing",
            PolarCtrlFence.join(loop, client, device, info, owner, this::lost));
    Closeable back = () -> await("releasing", fence.release());
    releaseEpoch = back;
    RandomStream random = new RandomStream(RANDOM.nextLong());
    HostIdentity me = VolumeLocks.unusedIdentity(device, owner, random);
    LockRequest request =
        takeOver
            ? LockRequest.takingOver(me, LockSettings.DEFAULT)
            : LockRequest.nonPreemptive(me, LockSettings.DEFAULT);
    try {
      return VolumeLocks.acquireFor(use, device, loop, fence, request, random);
    } catch (PfsException e) {
      try (back) {
        throw new PfsException(e.errno(), "volume " + name + ": " + e.reason(), e);
      }
    }
  }

  private void create(String owner, NewVolume size) throws IOException {
    Mkfs.layout(
        size.format(size.bytes()), size.bytes()); // validates the size before the volume is created
    BlockingPolarCtrl ctrl = new BlockingPolarCtrl(client);
    VolumeInfo info;
    try {
      VolumeReply made = ctrl.createVolume(name, size.bytes(), size.chunkBytes(), size.replicas());
      warning = made.warning();
      info = made.volume();
    } catch (CtrlException e) {
      throw switch (e.status()) {
        case ALREADY_EXISTS -> alreadyExists();
        case INVALID -> refused(Errno.EINVAL, e);
        case NOT_ENOUGH_NODES -> refused(Errno.ENOSPC, e);
        default -> refused(Errno.EIO, e);
      };
    }
    WriterLease lease =
        await(
            "mounting for writing",
            WriterLease.acquire(loop, client, info.id(), owner, false, this::lost));
    releaseEpoch = () -> await("releasing", lease.release());
    openDevice(info, lease.epoch(), 0);
    if (Mkfs.formatted(device)) {
      throw alreadyExists();
    }
    Mkfs.run(
        device,
        size.format(info.sizeBytes()),
        RANDOM.nextLong(),
        SystemClock.INSTANCE.wallMillis());
  }

  private VolumeInfo find() throws IOException {
    try {
      return new BlockingPolarCtrl(client).findVolume(name);
    } catch (CtrlException e) {
      throw e.status() == CtrlStatus.NOT_FOUND
          ? new PfsException(
              Errno.ENOENT,
              "there is no volume "
                  + name
                  + "; `polarj ctl volumes` lists them, and `polarj pfs mkfs` creates one",
              e)
          : refused(Errno.EIO, e);
    }
  }

  private PfsException refused(Errno errno, CtrlException by) {
    return new PfsException(errno, "volume " + name + ": " + by.getMessage(), by);
  }

  private PfsException alreadyExists() {
    return new PfsException(
        Errno.EEXIST,
        "volume "
            + name
            + " already exists; choose another name, or delete it with `polarj ctl volume delete "
            + name
            + " --yes`");
  }

  private void requireFormatted() throws IOException {
    if (!Mkfs.formatted(device)) {
      throw new PfsException(
          Errno.EINVAL,
          "volume " + name + " has no file system; create one with `polarj pfs mkfs`");
    }
  }

  private void lost() {
    LOG.warn("volume {} was taken over by another writer; writes through this mount fail", name);
  }

  private <T> T await(String what, CompletableFuture<? extends T> future) throws IOException {
    try {
      return future.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      boolean busy =
          cause instanceof CtrlException refused && refused.status() == CtrlStatus.WRITER_BUSY;
      throw new PfsException(
          busy ? Errno.EBUSY : cause instanceof PfsException known ? known.errno() : Errno.EIO,
          what + " volume " + name + ": " + cause.getMessage(),
          cause);
    } catch (TimeoutException e) {
      throw new PfsException(
          Errno.EIO, what + " volume " + name + ": no answer in " + LIMIT_SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PfsException(Errno.EIO, what + " volume " + name + ": interrupted", e);
    }
  }

  /** Mounts what {@link #device} has opened, read-only and without following a writer. */
  public PfsVolume mountDevice() throws IOException {
    mounted = PfsVolume.mountReadOnly(device, SystemClock.INSTANCE);
    return mounted;
  }

  public PfsVolume fileSystem() {
    return mounted;
  }

  public FencedDevice device() {
    return device;
  }

  /**
   * Unmounts and releases the volume. A mount that has just freed blocks first waits for their
   * quarantine (2 s), because many such mounts are short and the next may not come soon. A
   * promotion in progress is also awaited.
   */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    try {
      if (mounted != null) {
        mounted.awaitQuarantine();
        mounted.close();
      } else if (device != null) {
        device.close();
      }
      releaseEpoch.close();
    } finally {
      network.close();
      loop.close();
    }
  }
}
