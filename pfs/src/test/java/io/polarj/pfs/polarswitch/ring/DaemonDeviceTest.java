package io.polarj.pfs.polarswitch.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.pfs.polarswitch.FencedDeviceContract;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.shm.Doorbell;
import io.polarj.platform.shm.DoorbellPoller;
import io.polarj.platform.shm.SharedMemory;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the daemon over a real socket and shared memory, with the client in the same JVM. */
@Tag("heavy")
class DaemonDeviceTest extends FencedDeviceContract {
  private static final AtomicInteger NONCE = new AtomicInteger(1 << 20);
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A daemon with its own loop and network, as in a separate process. */
  final class Host implements AutoCloseable {
    final ThreadLoop loop = ThreadLoop.start("daemon");
    final HeldWrites network = new HeldWrites(cluster.network(loop));
    final SwitchDaemon daemon;

    Host() throws Exception {
      DaemonSettings few = new DaemonSettings(3, rings, 1 << 20, SwitchSettings.DEFAULT);
      daemon =
          SwitchDaemon.start(
              loop, network, cluster.client(loop, network, NONCE.incrementAndGet()), socket, few);
    }

    String description() throws Exception {
      return await(daemon.describe());
    }

    @Override
    public void close() throws Exception {
      daemon.close();
      network.close();
      loop.close();
    }
  }

  /** Rings per client. */
  int rings = 1;

  Path socket;
  Host host;
  private ThreadLoop clientLoop;

  @BeforeEach
  void startDaemon(@TempDir Path directory) throws Exception {
    socket = directory.resolve("switch").resolve("socket");
    host = new Host();
    clientLoop = ThreadLoop.start("program");
  }

  @AfterEach
  void stopDaemon() throws Exception {
    clientLoop.close();
    host.close();
  }

  @Override
  protected VolumeOpener opener() {
    return DaemonDevice.opener(clientLoop, socket, "the test", SwitchSettings.DEFAULT);
  }

  /** The doorbell of the client's loop, for tests that speak the control protocol themselves. */
  SharedMemory.Name clientDoorbell() throws Exception {
    FutureTask<DoorbellPoller> poller = new FutureTask<>(() -> DoorbellPoller.of(clientLoop));
    clientLoop.execute(poller);
    return poller.get().name();
  }

  @Test
  void socketIsAccessibleOnlyToItsOwner() throws Exception {
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket.getParent())))
        .isEqualTo("rwx------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
        .isEqualTo("rw-------");
    assertThatThrownBy(Host::new).hasMessageContaining("another PolarSwitch daemon is running at");
  }

  @Test
  void requestsFailWhenTheLoopHasEnded() throws Exception {
    FencedDevice device = writer();
    device.close();
    clientLoop.close();
    assertThatThrownBy(() -> run(done -> device.write(0, bytes(4096, 1), done)))
        .hasMessageContaining("the volume is closed");
  }

  @Test
  void noWriteIsLostAcrossDaemonRestarts() throws Exception {
    try (FencedDevice device = writer()) {
      for (int round = 0; round < 5; round++) {
        MemorySegment[] pages = new MemorySegment[64];
        CountDownLatch done = new CountDownLatch(64);
        AtomicReference<Object> failed = new AtomicReference<>();
        for (int i = 0; i < pages.length; i++) {
          pages[i] = bytes(32_768, round * 100L + i);
          device.write(
              i * 32_768L,
              pages[i],
              error -> {
                if (error != null) {
                  failed.set(error);
                }
                done.countDown();
              });
          if (i == 10 * round) {
            host.close();
            host = new Host();
          }
        }
        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(failed.get()).isNull();
        for (int i = 0; i < pages.length; i++) {
          expect(device, i * 32_768L, pages[i]);
        }
      }
    }
  }

  /** The daemon wakes a blocked thread directly, without involving the client's loop. */
  @Test
  void blockedThreadCompletesWhileItsLoopIsBusy() throws Exception {
    CountDownLatch over = new CountDownLatch(1);
    try (FencedDevice device = writer()) {
      DeviceIo io = new DeviceIo(device);
      MemorySegment page = bytes(16_384, 5);
      io.write(0, page);
      clientLoop.execute(() -> sleep(over));
      MemorySegment read = Arena.ofAuto().allocate(16_384, 4096);
      CompletableFuture<Void> done =
          CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 100; i++) {
              waitFor(() -> io.write(16_384, page));
              waitFor(() -> io.read(16_384, read));
            }
          });
      await(done);
      assertThat(read.mismatch(page)).isEqualTo(-1);
      over.countDown();
    } finally {
      over.countDown();
    }
  }

  private interface Transfer {
    void run() throws IOException;
  }

  private static void waitFor(Transfer transfer) {
    try {
      transfer.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void moreThreadsThanSleeperSlotsSurviveDaemonRestarts() throws Exception {
    int threads = Doorbell.MAX_SLEEPERS + 17;
    AtomicInteger ended = new AtomicInteger();
    try (FencedDevice device = writer()) {
      DeviceIo io = new DeviceIo(device);
      List<CompletableFuture<Void>> all = new ArrayList<>();
      for (int thread = 0; thread < threads; thread++) {
        long offset = thread * 4096L;
        all.add(
            CompletableFuture.runAsync(
                () -> {
                  MemorySegment read = Arena.ofAuto().allocate(4096, 4096);
                  for (int round = 0; round < 10; round++) {
                    MemorySegment page = bytes(4096, offset + round);
                    waitFor(() -> io.write(offset, page));
                    waitFor(() -> io.read(offset, read));
                    assertThat(read.mismatch(page)).isEqualTo(-1);
                    ended.incrementAndGet();
                  }
                },
                task -> new Thread(task).start()));
      }
      for (int daemon = 1; daemon <= 3; daemon++) {
        int enough = daemon * threads * 2;
        Awaitility.await().atMost(TIMEOUT).until(() -> ended.get() >= enough);
        host.close();
        host = new Host();
      }
      for (CompletableFuture<Void> thread : all) {
        await(thread);
      }
    }
  }

  /** Successive daemons share one client ID, which lets the chunks recognize a stale write. */
  @Test
  void writeOfADeadDaemonThatArrivesAfterANewerOneIsRefused() throws Exception {
    try (FencedDevice device = writer()) {
      write(device, 0, bytes(4096, 0)); // discovers the leader
      host.network.hold();
      CompletableFuture<Void> first = new CompletableFuture<>();
      device.write(0, bytes(4096, 1), IoCallback.completing(first));
      Awaitility.await().atMost(TIMEOUT).until(() -> !host.network.held().isEmpty());
      HeldWrites.Held late = host.network.held().element();
      host.close();
      host = new Host();
      await(first);
      write(device, 0, bytes(4096, 2));
      CompletableFuture<Status> answer = new CompletableFuture<>();
      cluster
          .clientNetwork()
          .connect(late.to(), (from, reply) -> answer.complete(((WriteReply) reply).status()))
          .send(late.write());
      assertThat(await(answer)).isEqualTo(Status.STALE_SEQUENCE);
      expect(device, 0, bytes(4096, 2));
    }
  }

  /** A stopped process keeps its sockets open, so only missed pings reveal it. */
  @Test
  void hungDaemonIsReplacedAndHarmlessAfterResuming() throws Exception {
    CountDownLatch wake = new CountDownLatch(1);
    Host sleeper = host;
    try (FencedDevice device = writer()) {
      write(device, 0, bytes(4096, 1));
      CountDownLatch asleep = new CountDownLatch(1);
      sleeper.loop.execute(() -> {
        asleep.countDown();
        sleep(wake);
      });
      asleep.await();
      CompletableFuture<Void> second = new CompletableFuture<>();
      device.write(0, bytes(4096, 2), IoCallback.completing(second));
      host = new Host(); // detects that the old daemon is unresponsive
      await(second);
      write(device, 0, bytes(4096, 3));
      wake.countDown();
      Awaitility.await()
          .atMost(TIMEOUT)
          .until(() -> sleeper.description().contains("0 clients of no volume"));
      expect(device, 0, bytes(4096, 3));
      sleeper.close();
      assertThat(SwitchDaemon.alive(socket)).as("the socket is the successor's").isTrue();
    } finally {
      wake.countDown();
    }
  }

  private static void sleep(CountDownLatch wake) {
    try {
      wake.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void volumeClosedWhileReconnectingIsNotReopened() throws Exception {
    FencedDevice device = writer();
    host.close();
    Awaitility.await().atMost(TIMEOUT).until(() -> device.refreshSize().isCompletedExceptionally());
    CountDownLatch busy = new CountDownLatch(1);
    clientLoop.execute(() -> sleep(busy)); // blocks reconnecting
    host = new Host();
    device.close();
    busy.countDown();
    for (int i = 0; i < 3; i++) {
      writer().close();
    }
    Awaitility.await().atMost(TIMEOUT).until(() -> host.description().contains("0 clients"));
  }

  @Test
  void missingDaemonErrorSuggestsStartingOne() throws Exception {
    VolumeInfo volume = volume();
    SwitchSettings impatient = new SwitchSettings(8, 100, 100, 5, 5, 200);
    Path nowhere = socket.resolveSibling("nowhere");
    assertThatThrownBy(() ->
            await(
                DaemonDevice.open(
                    clientLoop,
                    nowhere,
                    new VolumeOpener.Request(volume, 0, 0, 7),
                    "the test",
                    impatient)))
        .hasMessageContaining(nowhere.toString())
        .hasMessageContaining("polarj role polarswitch");
  }

  @Test
  void clientsBeyondTheLimitAreRefusedUntilOneLeaves() throws Exception {
    VolumeInfo volume = volume();
    FencedDevice first = open(volume, 0);
    try (FencedDevice second = open(volume, 0);
        FencedDevice third = open(volume, 0)) {
      assertThat(host.description())
          .contains("3 clients of " + volume.name())
          .contains(3 * rings + " MiB");
      assertThatThrownBy(() -> open(volume, 0))
          .hasMessageContaining("3 clients, which is the limit");
      first.close();
      Awaitility.await().atMost(TIMEOUT).until(() -> host.description().contains("2 clients"));
      open(volume, 0).close();
      expect(second, 0, zeros());
      expect(third, 0, zeros());
    }
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(() -> host.description().contains("0 clients of no volume, 0 MiB"));
  }

  private static MemorySegment zeros() {
    return Arena.ofAuto().allocate(4096);
  }

  @Test
  void anotherProcessWritesUntilItIsKilledAndLeavesNothing() throws Exception {
    VolumeInfo volume = volume();
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "--enable-native-access=ALL-UNNAMED",
                "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                ClientProcess.class.getName(),
                socket.toString(),
                volume.name(),
                String.valueOf(volume.id()),
                String.valueOf(volume.sizeBytes()),
                String.valueOf(volume.chunkBytes()),
                String.valueOf(newEpoch(volume, "a program")))
            .redirectErrorStream(true)
            .start();
    try {
      String line = "";
      while (line != null && !line.equals("200")) {
        line = program.inputReader().readLine();
      }
      assertThat(line).as("it has written").isEqualTo("200");
      assertThat(host.description()).contains("1 clients of " + volume.name());
    } finally {
      program.destroyForcibly().waitFor();
    }
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(() -> host.description().contains("0 clients of no volume, 0 MiB"));
    try (FencedDevice reader = open(volume, 0)) {
      expect(reader, 0, Arena.ofAuto().allocate(16_384, 4096).fill((byte) 7));
    }
  }

  /** Corrupt shared memory ends at most the session of that client. */
  @Test
  void brokenClientDoesNotAffectOthers() throws Exception {
    VolumeInfo volume = volume();
    try (FencedDevice sound = open(volume, newEpoch(volume, "sound"))) {
      MemorySegment page = bytes(4096, 9);
      write(sound, 0, page);
      Random random = new Random(5);
      for (int round = 0; round < 60; round++) {
        try (ControlChannel channel = ControlChannel.connect(socket)) {
          channel.send(
              new ControlMessage.Open(
                  ControlMessage.VERSION,
                  clientDoorbell(),
                  volume.name(),
                  volume.id(),
                  0,
                  0,
                  9,
                  0,
                  "bad"));
          ControlMessage.Opened opened = (ControlMessage.Opened) channel.receive();
          try (SharedMemory memory = SharedMemory.open(opened.memory());
              Doorbell daemon = Doorbell.open(opened.bell())) {
            corrupt(memory.segment(), random);
            daemon.ring();
            write(sound, 4096, page);
          }
        }
      }
      expect(sound, 0, page);
      assertThat(host.loop.failedTasks()).isZero();
    }
  }

  /** Writes a few or many random longs of varying magnitude over the rings and their positions. */
  private static void corrupt(MemorySegment memory, Random random) {
    long end = memory.byteSize() - (1 << 20);
    int count = random.nextBoolean() ? 5 : 20_000;
    for (int i = 0; i < count; i++) {
      long at = 4096 + random.nextLong((end - 4096) / 8) * 8;
      long value = random.nextLong() >> random.nextInt(64);
      memory.set(ValueLayout.JAVA_LONG, i == 0 ? 4096 : at, value);
    }
  }
}
