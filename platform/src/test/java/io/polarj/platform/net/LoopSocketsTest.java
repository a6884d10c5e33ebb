package io.polarj.platform.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.polarj.platform.disk.AlignedBuffers;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.shm.Doorbell;
import io.polarj.platform.shm.DoorbellPoller;
import io.polarj.platform.shm.SharedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A loop that sleeps on its sockets and on other event sources. */
final class LoopSocketsTest {
  private static final TcpSettings SETTINGS = TcpSettings.forCluster(77);
  private static final int ROUNDS = 200;

  /** A missed wake-up costs a second, so missing all of them would take 200 seconds. */
  private static final long LIMIT_NANOS = 60_000_000_000L;

  private final CodecRegistry codecs = new CodecRegistry(new Ping.Codec());

  @TempDir Path directory;

  private BlockDevice device(ThreadLoop loop) throws IOException {
    BlockDevices.createSparse(directory.resolve("disk"), 1 << 20);
    try {
      return BlockDevices.open(directory.resolve("disk"), 0, loop, DeviceMode.URING);
    } catch (IOException e) {
      assumeTrue(!e.getMessage().contains("io_uring_setup"), e.getMessage());
      throw e;
    }
  }

  @ParameterizedTest
  @CsvSource({"HYBRID,true", "HYBRID,false", "BLOCK,true", "BLOCK,false", "BUSY,true"})
  void sleepingLoopIsWokenByItsSocketsItsDiskTasksAndTimers(IdleMode mode, boolean diskFirst)
      throws Exception {
    assumeTrue(Epoll.isAvailable());
    try (ThreadLoop server = ThreadLoop.start("server", mode);
        ThreadLoop client = ThreadLoop.start("client", mode)) {
      BlockDevice early = diskFirst ? device(server) : null;
      try (TcpNetwork serving = new TcpNetwork(server, codecs, SETTINGS);
          TcpNetwork asking = new TcpNetwork(client, codecs, SETTINGS);
          BlockDevice disk = diskFirst ? early : device(server)) {
        serving.listen(
            new Address("127.0.0.1", 0),
            (from, message) ->
                disk.write(0, AlignedBuffers.allocate(4096), error -> from.send(message)));
        Semaphore answered = new Semaphore(0);
        Link link = asking.connect(serving.localAddress(), (from, m) -> answered.release());
        long deadline = System.nanoTime() + LIMIT_NANOS;
        for (int i = 0; i < ROUNDS; i++) {
          Ping ping = new Ping(i, new byte[i]);
          client.execute(() -> link.send(ping));
          long left = deadline - System.nanoTime();
          assertThat(answered.tryAcquire(left, TimeUnit.NANOSECONDS)).as("answer %s", i).isTrue();
          CountDownLatch done = new CountDownLatch(2);
          server.execute(done::countDown);
          server.schedule(10_000, done::countDown);
          assertThat(done.await(60, TimeUnit.SECONDS)).as("round %s", i).isTrue();
        }
      }
    }
  }

  @Test
  void wakeUpJustBeforeTheSleepIsNotLost() throws Exception {
    assumeTrue(Epoll.isAvailable());
    try (ThreadLoop loop = ThreadLoop.start("own")) {
      LoopSockets sockets = LoopSockets.of(loop);
      Runnable sleep =
          () -> {
            CompletableFuture.runAsync(sockets::wakeup).join();
            sockets.await(2 * LIMIT_NANOS);
          };
      assertThat(CompletableFuture.runAsync(sleep, loop::execute))
          .succeedsWithin(LIMIT_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  @Test
  void networkIsOpenedAndClosedOnItsOwnLoopToo() throws Exception {
    CompletableFuture<Address> where = new CompletableFuture<>();
    try (ThreadLoop loop = ThreadLoop.start("own")) {
      loop.execute(() -> {
        try (TcpNetwork network = new TcpNetwork(loop, codecs, SETTINGS)) {
          network.listen(new Address("127.0.0.1", 0), (from, message) -> {});
          where.complete(network.localAddress());
        }
      });
      assertThat(where.get(60, TimeUnit.SECONDS).port()).isPositive();
    }
  }

  /** A missed ring also costs a second. */
  @ParameterizedTest
  @EnumSource(IdleMode.class)
  void loopThatServesSocketsIsWokenByItsDoorbell(IdleMode mode) throws Exception {
    Semaphore rung = new Semaphore(0);
    AtomicBoolean put = new AtomicBoolean();
    DoorbellPoller.Source source =
        new DoorbellPoller.Source() {
          @Override
          public int poll() {
            if (!put.getAndSet(false)) {
              return 0;
            }
            rung.release();
            return 1;
          }

          @Override
          public boolean pending() {
            return put.get();
          }
        };
    CompletableFuture<SharedMemory.Name> name = new CompletableFuture<>();
    try (ThreadLoop loop = ThreadLoop.start("own", mode);
        TcpNetwork network = new TcpNetwork(loop, codecs, SETTINGS)) {
      network.listen(new Address("127.0.0.1", 0), (from, message) -> {});
      loop.execute(() -> {
        try {
          DoorbellPoller poller = DoorbellPoller.of(loop);
          poller.add(source);
          name.complete(poller.name());
        } catch (IOException e) {
          name.completeExceptionally(e);
        }
      });
      try (Doorbell bell = Doorbell.open(name.get(60, TimeUnit.SECONDS))) {
        long deadline = System.nanoTime() + LIMIT_NANOS;
        for (int i = 0; i < ROUNDS; i++) {
          put.set(true);
          bell.ring();
          long left = deadline - System.nanoTime();
          assertThat(rung.tryAcquire(left, TimeUnit.NANOSECONDS)).as("ring %s", i).isTrue();
          CompletableFuture<Void> task = new CompletableFuture<>();
          loop.execute(() -> task.complete(null));
          task.get(60, TimeUnit.SECONDS);
        }
      }
    }
  }
}
