package io.polarj.server.role;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.platform.disk.ByteSize;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.RaftKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.chunkserver.RefusedDisk;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.Superblock;
import io.polarj.storage.disk.WalHeader;
import io.polarj.storage.store.DiskFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One ChunkServer with its disk file. Formats the file if {@link KnownDisks} allows it, and in
 * place of an earlier one only through a {@link DiskReplacement}. One whose disk is missing or
 * refused does not end: it tells PolarCtrl, and serves nothing.
 */
public final class ChunkServerRole implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkServerRole.class);

  /** Space in each checkpoint for 1,024 replicas. */
  private static final long MIN_CHUNK_STATE_BYTES = 4 << 20;

  private static final Duration RELEASE_LIMIT = Duration.ofSeconds(15);
  private static final Duration HANDOVER_LIMIT = Duration.ofSeconds(5);
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  private final ThreadLoop loop;
  private final boolean ownsLoop;
  private final Network network;
  private final ChunkServerConfig config;
  private final HeadroomFile headroom;

  /** Whether the other copies of its chunks keep running when this host stops. */
  private final boolean hasSuccessors;

  private final ArrayDeque<Runnable> closers = new ArrayDeque<>();
  private volatile String refusal = "";
  private DiskReplacement replacement;
  private ChunkServer serving;

  private ChunkServerRole(
      ThreadLoop loop,
      boolean ownsLoop,
      Network network,
      ChunkServerConfig config,
      HeadroomFile headroom,
      boolean hasSuccessors) {
    this.headroom = headroom;
    this.hasSuccessors = hasSuccessors;
    this.loop = loop;
    this.ownsLoop = ownsLoop;
    this.network = network;
    this.config = config;
    closers.push(network::close);
  }

  public static Path diskFile(Path dataDirectory, int node) {
    return KnownDisks.diskFile(dataDirectory, node);
  }

  /** The data disk, and the separate WAL device or null. */
  private record Disks(BlockDevice device, BlockDevice wal) {
    void close() {
      device.close();
      if (wal != null) {
        wal.close();
      }
    }
  }

  /** The disk exists but cannot be used. */
  private static final class DiskRefused extends IOException {
    private static final long serialVersionUID = 1;

    DiskRefused(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * Starts a ChunkServer in a process that it shares with other roles.
   *
   * @param shared the loop to run on, or null to start a new one
   */
  public static ChunkServerRole start(
      Path dataDirectory,
      ClusterIdentity cluster,
      int node,
      Settings settings,
      Networks networks,
      ThreadLoop shared) {
    Path wal = settings.walFile(node);
    return start(dataDirectory, wal, cluster, node, settings, networks, shared);
  }

  /**
   * Starts a ChunkServer that has this process to itself.
   *
   * @param wal a separate device or file for the WAL, or null to keep the WAL on the disk
   */
  public static ChunkServerRole start(
      Path dataDirectory,
      Path wal,
      ClusterIdentity cluster,
      int node,
      Settings settings,
      Networks networks) {
    return start(dataDirectory, wal, cluster, node, settings, networks, null);
  }

  private static ChunkServerRole start(
      Path dataDirectory,
      Path wal,
      ClusterIdentity cluster,
      int node,
      Settings settings,
      Networks networks,
      ThreadLoop shared) {
    ThreadLoop loop =
        shared == null ? ThreadLoop.start("chunkserver-" + node, settings.idleMode()) : shared;
    Network network = networks.forNode(loop);
    ChunkServerConfig config =
        ChunkServerConfig.of(
                cluster.clusterId(),
                node,
                cluster.chunkServer(node),
                settings.failureDomain(node),
                List.of(cluster.polarCtrl()))
            .with(builder -> {
              builder.raft = settings.raft();
              builder.disk = DiskSizing.options(dataDirectory, cluster, node, settings);
              builder.scrub = settings.scrub();
              builder.copyBytesPerSecond = settings.copyRate();
              builder.quiesceMillis =
                  Math.toIntExact(settings.get(RaftKeys.RAFT_QUIESCE).toMillis());
            });
    Path file = diskFile(cluster.diskDirectory(dataDirectory, node), node);
    ChunkServerRole role =
        new ChunkServerRole(
            loop,
            shared == null,
            network,
            config,
            new HeadroomFile(file),
            !cluster.hosts().otherAddresses().isEmpty());
    KnownDisks known = new KnownDisks(dataDirectory, cluster);
    Runnable open =
        () -> {
          try {
            role.serve(openDisks(file, wal, cluster, node, settings, loop));
            record(known, node);
          } catch (DiskRefused e) {
            role.refuse(replacementAdvice(file, node, e), e);
          }
        };
    try {
      Optional<String> refusal = known.refusal(node);
      if (refusal.isPresent()) {
        role.refuse(refusal.get(), null);
      } else if (known.missing(node)) {
        role.replace(file, known, settings, open);
      } else {
        open.run();
      }
      return role;
    } catch (RuntimeException e) {
      role.close();
      throw e;
    }
  }

  private void replace(Path file, KnownDisks known, Settings settings, Runnable open) {
    int node = config.node();
    String waiting =
        "disk %s is missing, and is replaced only once the other copies of its chunks form a majority. Start them, or restore the file and restart. %s"
            .formatted(file, known.remedy(node));
    LOG.info("chunkserver {}: disk {} is missing; checking the other copies", node, file);
    reportRefusal(waiting);
    PolarCtrlClient polarCtrl = new PolarCtrlClient(loop, network, config.controllers().getFirst());
    OtherCopies others = new OtherCopies(polarCtrl, node, settings.get(RaftKeys.RAFT_ELECTION));
    replacement =
        new DiskReplacement(
            file,
            others,
            () -> known.formatRequested(node),
            () -> LOG.error("chunkserver {}: {}", node, waiting),
            () -> {
              try {
                // The directory may have been unmounted during the wait.
                known.refusal(node).ifPresentOrElse(reason -> refuse(reason, null), open);
              } catch (StartException e) {
                if (!Thread.currentThread().isInterrupted()) {
                  refuse(e.getMessage(), e);
                }
              }
            });
    if (!replacement.awaitDecision()) {
      LOG.warn("chunkserver {}: {}", node, waiting);
    }
  }

  private void serve(Disks disks) throws DiskRefused {
    List<Runnable> reporters = takeClosers(1); // those of an earlier refusal
    loop.execute(() -> reporters.forEach(Runnable::run));
    closers.push(disks::close);
    ChunkServer server =
        new ChunkServer(
            config,
            loop,
            network,
            disks.device(),
            disks.wal(),
            new RandomStream(new SecureRandom().nextLong()));
    closers.push(server::close);
    CompletableFuture<IOException> started = new CompletableFuture<>();
    loop.execute(() -> {
      try {
        server.onHeadroom(headroom::publish);
        server.start((value, error) -> started.complete(error));
      } catch (RuntimeException e) {
        started.completeExceptionally(e);
      }
    });
    IOException error = Await.done("chunkserver " + config.node(), started, START_LIMIT);
    if (error != null) {
      throw new DiskRefused(error.getMessage(), error);
    }
    serving = server;
    refusal = "";
  }

  /** A full host must still start, to free space. The next start tries again. */
  private static void record(KnownDisks known, int node) {
    try {
      known.markPresent(node);
    } catch (IOException e) {
      LOG.warn("chunkserver {}: cannot record that its disk exists: {}", node, e.toString());
    }
  }

  /** Its replicas are on other nodes too, so the remedy is an empty disk in its place. */
  private static String replacementAdvice(Path file, int node, DiskRefused cause) {
    return "disk %s is refused: %s. If that cannot be fixed, move the file away and start chunkserver %d again: it creates a new disk, and gets its replicas from the others"
        .formatted(file, cause.getMessage(), node);
  }

  private void refuse(String reason, Throwable cause) {
    LOG.error("chunkserver {}: {}", config.node(), reason, cause);
    reportRefusal(reason);
  }

  /** Stops serving, and gives PolarCtrl the reason. */
  private void reportRefusal(String reason) {
    refusal = reason;
    RefusedDisk reporter =
        new RefusedDisk(config, loop, network, new SecureRandom().nextLong(), refusal);
    stop(1);
    closers.push(reporter::close);
    loop.execute(reporter::start);
  }

  /** Why the ChunkServer is not serving, or an empty string. */
  public String refusal() {
    return refusal;
  }

  private static Disks openDisks(
      Path file, Path wal, ClusterIdentity cluster, int node, Settings settings, ThreadLoop loop)
      throws DiskRefused {
    boolean known = Files.exists(file);
    try {
      if (!known) {
        createDisks(file, wal, cluster, node, settings, loop);
      }
      if (wal != null && !Files.exists(wal)) {
        if (!Files.exists(temporary(wal))) {
          throw new IOException("its log device " + wal + " is missing");
        }
        publish(wal);
      }
      return open(file, wal, settings, loop);
    } catch (IOException e) {
      if (known) {
        throw new DiskRefused(e.getMessage(), e);
      }
      throw new StartException(
          "chunkserver %d: cannot create %s: %s; check the directory and disk.size"
              .formatted(node, file, e),
          e);
    }
  }

  private static Disks open(Path file, Path wal, Settings settings, ThreadLoop loop)
      throws IOException {
    BlockDevice device = BlockDevices.open(file, Files.size(file), loop, settings.deviceMode());
    return new Disks(
        device, wal == null ? null : BlockDevices.open(wal, 0, loop, settings.deviceMode()));
  }

  /**
   * Creates the disk file, and the WAL file if it is missing. Both have temporary names until they
   * are formatted, and the disk is renamed first. The next start therefore recreates the files of
   * an interrupted one.
   */
  private static void createDisks(
      Path file, Path wal, ClusterIdentity cluster, int node, Settings settings, ThreadLoop loop)
      throws IOException {
    Files.deleteIfExists(temporary(file));
    create(temporary(file), settings);
    Path log = wal;
    if (wal != null && !Files.exists(wal)) {
      log = temporary(wal);
      PrivateFiles.createDirectories(wal.toAbsolutePath().getParent());
      Files.deleteIfExists(log);
      BlockDevices.createSparse(log, settings.walBytes() + WalHeader.AREA_OFFSET);
    }
    Disks disks = open(temporary(file), log, settings, loop);
    try {
      format(disks, file, cluster, node, settings, loop);
    } finally {
      disks.close();
    }
    publish(file);
  }

  private static Path temporary(Path file) {
    return file.resolveSibling(file.getFileName() + ".new");
  }

  /** Durably renames the temporary file to its final name. */
  private static void publish(Path file) throws IOException {
    PrivateFiles.rename(temporary(file), file);
  }

  private static void create(Path file, Settings settings) throws IOException {
    PrivateFiles.createDirectories(file.getParent());
    long usable = Files.getFileStore(file.getParent()).getUsableSpace();
    if (usable < settings.walBytes() + (64 << 20)) {
      throw new StartException(
          "no space for a disk file at "
              + file
              + ": "
              + ByteSize.format(usable)
              + " free, "
              + ByteSize.format(settings.walBytes() + (64 << 20))
              + " needed initially");
    }
    BlockDevices.createSparse(file, DiskSizing.newDiskBytes(file.getParent(), settings));
  }

  private static void format(
      Disks disks,
      Path file,
      ClusterIdentity cluster,
      int node,
      Settings settings,
      ThreadLoop loop) {
    CompletableFuture<Superblock> formatted = new CompletableFuture<>();
    long bytes = disks.device().size();
    DiskGeometry geometry =
        disks.wal() == null
            ? DiskGeometry.of(bytes, settings.walBytes(), chunkStateBytes(bytes))
            : DiskGeometry.withSeparateWal(bytes, disks.wal().size(), chunkStateBytes(bytes));
    loop.execute(() ->
        new DiskFormatter(disks.device(), disks.wal())
            .format(
                new SecureRandom().nextLong(),
                cluster.clusterId(),
                node,
                geometry,
                false,
                (value, error) -> finish(formatted, value, error)));
    Await.done("formatting " + file, formatted, Duration.ofMinutes(2));
  }

  /** The space for the state of as many replicas as the disk can hold. */
  static long chunkStateBytes(long diskBytes) {
    return Math.max(MIN_CHUNK_STATE_BYTES, diskBytes / DiskGeometry.DISK_BYTES_PER_STATE_BYTE);
  }

  private static <T> void finish(CompletableFuture<T> future, T value, IOException error) {
    if (error != null) {
      future.completeExceptionally(error);
    } else {
      future.complete(value);
    }
  }

  @Override
  public String describe() {
    String listening = "chunkserver " + config.node() + "        " + config.address();
    return refusal.isEmpty() ? listening : listening + FAILED + refusal;
  }

  @Override
  public void close() {
    if (replacement != null) {
      replacement.close();
    }
    prepareStop();
    stop(0);
    headroom.close();
    if (ownsLoop) {
      loop.close();
    }
  }

  private void prepareStop() {
    ChunkServer server = serving;
    serving = null;
    if (server == null) {
      return;
    }
    attempt("releasing free blocks to the host", server::releaseSpace, RELEASE_LIMIT);
    if (hasSuccessors) {
      attempt(
          "transferring leadership",
          done -> server.handOverLeadership(HANDOVER_LIMIT.toNanos(), done),
          HANDOVER_LIMIT.multipliedBy(2));
    }
  }

  /** Runs a step on the loop, and waits until it calls back. */
  private void attempt(String what, Consumer<Runnable> step, Duration limit) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    loop.execute(() -> step.accept(() -> done.complete(null)));
    try {
      Await.done(what, done, limit);
    } catch (StartException e) {
      LOG.warn("chunkserver {}: {}; it stops all the same", config.node(), e.getMessage());
    }
  }

  private List<Runnable> takeClosers(int left) {
    List<Runnable> newest = new ArrayList<>();
    while (closers.size() > left) {
      newest.add(closers.pop());
    }
    return newest;
  }

  /** Closes components on their loop, newest first, until {@code left} remain. */
  private void stop(int left) {
    List<Runnable> last = takeClosers(left);
    CompletableFuture<Void> closed = new CompletableFuture<>();
    loop.execute(() -> {
      last.forEach(Runnable::run);
      closed.complete(null);
    });
    Await.done("stopping chunkserver " + config.node(), closed, Duration.ofSeconds(30));
  }
}
