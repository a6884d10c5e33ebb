package io.polarj.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.replication.replica.ReplicaLink;
import io.polarj.replication.replica.ReplicaNode;
import io.polarj.replication.shipping.ReceiverStatus;
import io.polarj.replication.shipping.ShippingCodec;
import io.polarj.replication.shipping.ShippingMessage;
import io.polarj.replication.shipping.ShippingSettings;
import io.polarj.replication.standby.NoReaders;
import io.polarj.replication.standby.RedoSource;
import io.polarj.replication.standby.SourceConnection;
import io.polarj.replication.standby.StandbyNode;
import io.polarj.replication.standby.StandbyReaders;
import io.polarj.replication.standby.StandbyReplicas;
import io.polarj.replication.standby.StandbyRoles;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;

/** One volume in a local directory, run as a primary or as a standby with one replica. */
final class Site implements AutoCloseable {
  private static final Address ANNOUNCER = new Address("writer", 1);
  private static final Address SOURCE = new Address("source", 1);
  private static final ReplicationSettings LEASES =
      ReplicationSettings.defaults().withLease(30_000, 1_000, 20);

  final Path directory;
  final LocalFileSystem files;
  PrimaryEngine primary;
  StandbyNode standby;
  ShippingSettings settings;
  EngineConfig primaryConfig = EngineConfig.small();

  /** As a standby, this site is out of space for the files whose path matches. */
  volatile Predicate<String> full = _ -> false;

  /** Changes each reply that this site receives as a standby. */
  volatile UnaryOperator<ShippingMessage> replies = UnaryOperator.identity();

  private final ArrayDeque<Runnable> cleanup = new ArrayDeque<>();
  private volatile Supplier<Optional<RedoSource>> shipper = Optional::empty;
  private ReplicaNode replica;

  Site(Path directory, long id) throws IOException {
    this.directory = Files.createDirectories(directory);
    files = new LocalFileSystem(directory, false);
    settings = new ShippingSettings(id, new Address("site", 1), false, 1L << 30);
  }

  void startPrimary() throws IOException {
    crash();
    primary =
        StoredDatabase.exists(files)
            ? StoredDatabase.openHeld(files, primaryConfig)
            : StoredDatabase.create(files, primaryConfig);
    RedoSource source = RedoSource.start(primary.redo(), primary.bounds(), settings);
    primary.bounds().flushBound(FlushBound.NONE);
    primary.bounds().releaseStartupRedoHold();
    primary.bounds().purgeHorizon(() -> Long.MAX_VALUE);
    cleanup.push(source::close);
    cleanup.push(primary::abandon);
    shipper = () -> Optional.of(source);
  }

  void follow(Site source) throws IOException {
    crash();
    StandbyRoles.follow(files, SOURCE);
    SourceConnection connection =
        request -> {
          byte[] reply =
              source
                  .shipper
                  .get()
                  .orElseThrow(() -> new IOException("the source is down"))
                  .exchange(request);
          return ShippingCodec.toBytes(replies.apply(ShippingCodec.fromBytes(reply)));
        };
    if (!StandbyMarker.read(files).orElseThrow().consistent()) {
      startStandby(connection, new NoReaders(() -> {}));
      await(status -> status.state() == ReceiverStatus.State.STREAMING);
      crash();
    }
    ThreadLoop loop = ThreadLoop.start("site", IdleMode.BLOCK);
    cleanup.push(loop::close);
    InProcessHub hub = new InProcessHub();
    StandbyReplicas readers =
        new StandbyReplicas(
            new InProcessNetwork(hub, loop), loop, ANNOUNCER, LEASES, SOURCE, connection);
    readers.inheritLeases(Set.of());
    cleanup.push(readers::close);
    startStandby(connection, readers);
    replica =
        ReplicaNode.start(
            DatabaseStorage.onVolume(new ReadOnlyGuard(files)),
            new InProcessNetwork(hub, loop),
            loop,
            () -> ANNOUNCER,
            new ReplicaLink.Identity(1, "reader", "reader:1"),
            EngineConfig.small().withBufferPoolBytes(1 << 20),
            LEASES);
    cleanup.push(replica::abandon);
  }

  private void startStandby(SourceConnection connection, StandbyReaders readers)
      throws IOException {
    standby =
        new StandbyNode(
            DatabaseStorage.onVolume(limited(FileSystem.class, files)),
            _ -> connection,
            settings,
            1 << 20,
            readers);
    cleanup.push(standby::close);
    shipper = standby::downstream;
  }

  private <T> T limited(Class<T> type, T target) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (target instanceof PolarFile file
              && method.getName().matches("write|allocate.*")
              && full.test(file.path())) {
            throw new PfsException(Errno.ENOSPC, "the volume is full");
          }
          try {
            Object result = method.invoke(target, arguments);
            return result instanceof PolarFile file ? limited(PolarFile.class, file) : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  void reseed(Site source) throws IOException {
    crash();
    StandbyRoles.reseed(files, SOURCE);
    follow(source);
  }

  RedoSource shipper() {
    return shipper.get().orElseThrow();
  }

  void promote() throws IOException {
    crash();
    StandbyRoles.promote(files, false);
    startPrimary();
  }

  void await(Predicate<ReceiverStatus> condition) {
    Awaitility.await()
        .atMost(Duration.ofNanos(Cluster.LONG_NANOS))
        .pollInterval(Duration.ofMillis(5))
        .until(standby::status, condition);
  }

  /** The standby's reader, once it has applied the redo up to the LSN. */
  Engine readerAt(long lsn) throws InterruptedException {
    assertThat(
            replica.awaitServing(Cluster.LONG_NANOS)
                && replica.awaitApplied(lsn, Cluster.LONG_NANOS))
        .as("%s %s", standby.error(), replica.status())
        .isTrue();
    return replica.engine();
  }

  /** Waits until the source knows of this standby's readers, which then hold back its purge. */
  void awaitPurgeHold() {
    long replies = standby.status().caughtUp();
    await(status -> status.caughtUp() > replies + 1);
  }

  /** Stops without flushing anything. */
  void crash() {
    shipper = Optional::empty;
    while (!cleanup.isEmpty()) {
      cleanup.pop().run();
    }
  }

  @Override
  public void close() throws IOException {
    crash();
    files.close();
  }
}
