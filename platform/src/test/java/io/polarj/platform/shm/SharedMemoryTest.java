package io.polarj.platform.shm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SharedMemoryTest {
  @Test
  void writesAreVisibleThroughAnotherMapping() throws IOException {
    try (SharedMemory made = SharedMemory.create("test", 8192);
        SharedMemory opened = SharedMemory.open(made.name())) {
      made.segment().set(ValueLayout.JAVA_INT, 4096, 42);
      assertThat(opened.segment().get(ValueLayout.JAVA_INT, 4096)).isEqualTo(42);
    }
  }

  @Test
  void onlyTheOwnerCanOpenItAndItCannotBeTruncated() throws IOException {
    try (SharedMemory made = SharedMemory.create("test", 8192)) {
      Path file = Path.of("/proc/self/fd/" + made.name().fd());
      assertThat(Files.getPosixFilePermissions(file))
          .containsExactlyInAnyOrder(
              PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
      assertThatThrownBy(() -> Files.newByteChannel(file, WRITE).truncate(0).close())
          .isInstanceOf(IOException.class);
    }
  }

  private static final java.nio.file.StandardOpenOption WRITE =
      java.nio.file.StandardOpenOption.WRITE;

  @Test
  void otherFilesAndOtherSizesAreRefused() throws IOException {
    try (SharedMemory made = SharedMemory.create("test", 8192)) {
      SharedMemory.Name name = made.name();
      assertThatThrownBy(
              () -> SharedMemory.open(new SharedMemory.Name(name.pid(), name.fd(), 1 << 20)))
          .hasMessageContaining("8192 bytes");
      assertThatThrownBy(() -> SharedMemory.open(new SharedMemory.Name(name.pid(), 0, 8192)))
          .hasMessageContaining("not PolarJ shared memory");
    }
  }

  /** A minimal source: a counter of published items. */
  private static final class Counter implements DoorbellPoller.Source {
    final AtomicInteger put = new AtomicInteger();
    final AtomicInteger taken = new AtomicInteger();

    @Override
    public int poll() {
      int now = put.get();
      int found = now - taken.get();
      taken.set(now);
      return found;
    }

    @Override
    public boolean pending() {
      return put.get() != taken.get();
    }
  }

  /** A missed ring costs the maximum sleep of a second, so hundreds would time out. */
  private static void soon(Runnable rounds) throws Exception {
    CompletableFuture.runAsync(rounds).get(60, TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @EnumSource(IdleMode.class)
  void loopSeesEverythingPublishedBeforeARing(IdleMode mode) throws Exception {
    Counter counter = new Counter();
    try (ThreadLoop loop = ThreadLoop.start("bell", mode)) {
      CompletableFuture<SharedMemory.Name> name = new CompletableFuture<>();
      loop.execute(() -> {
        try {
          DoorbellPoller poller = DoorbellPoller.of(loop);
          poller.add(counter);
          name.complete(poller.name());
        } catch (IOException e) {
          name.completeExceptionally(e);
        }
      });
      try (Doorbell bell = Doorbell.open(name.get(60, TimeUnit.SECONDS))) {
        soon(() -> {
          for (int i = 1; i <= 300; i++) {
            counter.put.incrementAndGet();
            bell.ring(i % 3); // slots 1 and 2 have no sleeper, so the loop is woken
            while (counter.taken.get() < i) {
              Thread.yield();
            }
            CompletableFuture<Void> task = new CompletableFuture<>();
            loop.execute(() -> task.complete(null));
            task.join();
          }
        });
      }
    }
    assertThat(counter.taken.get()).isEqualTo(300);
  }

  @Test
  void sleeperSeesEverythingPublishedBeforeARing() throws Exception {
    Counter counter = new Counter();
    Queue<Sleeper> free = new ArrayDeque<>();
    try (Doorbell own = Doorbell.create();
        Doorbell bell = Doorbell.open(own.name())) {
      Sleeper sleeper = new Sleeper(own, Doorbell.MAX_SLEEPERS, free);
      Thread thread =
          Thread.ofPlatform()
              .daemon()
              .start(() -> {
                while (counter.taken.get() < 300) {
                  sleeper.sleepUnless(counter::pending);
                  counter.poll();
                }
                sleeper.leave();
              });
      soon(() -> {
        for (int i = 1; i <= 300; i++) {
          counter.put.incrementAndGet();
          bell.ring(sleeper.number());
          while (counter.taken.get() < i) {
            Thread.yield();
          }
        }
      });
      thread.join();
      assertThat(free).containsExactly(sleeper);
    }
  }

  /** A ring is lost if the pipe is full. */
  @Test
  void pipeOfLoopThatIsWokenAgainAndAgainNeverFills() throws IOException {
    try (Doorbell own = Doorbell.create();
        Doorbell bell = Doorbell.open(own.name());
        InputStream pipe = new FileInputStream("/proc/self/fd/" + own.descriptor())) {
      for (int i = 0; i < 2_000; i++) {
        own.setState(Doorbell.LOOP, Doorbell.ASLEEP_AT_PIPE);
        bell.ring();
        own.wokenUp();
        assertThat(pipe.available()).isLessThan(100);
      }
    }
  }
}
