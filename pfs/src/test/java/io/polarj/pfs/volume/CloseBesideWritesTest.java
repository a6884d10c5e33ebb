package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Closing a handle waits for its own transfers, and does not affect those of other handles. */
@NullMarked
final class CloseBesideWritesTest {
  private static final int SECTOR = VolumeDevice.ALIGNMENT;

  private final MemorySegment sector = Arena.ofAuto().allocate(SECTOR, SECTOR);
  private final Queue<Runnable> inFlight = new ArrayDeque<>();
  private final PfsVolume volume;
  private final PolarFile log;

  CloseBesideWritesTest() throws IOException {
    MemoryVolumeDevice device =
        TestMounts.formatted(8 << 20, new MkfsOptions(16384, 64 << 10, 1024, false));
    volume = TestMounts.writer(device, new HeldWrites(device, inFlight), SystemClock.INSTANCE);
    log = volume.open("/log", NEW);
    log.allocate(0, SECTOR);
  }

  @AfterEach
  void unmount() throws IOException {
    completeWrites();
    volume.close();
  }

  @Test
  void orderedWritesContinueWhileAReaderCloses() throws Exception {
    PolarFile reader = volume.open("/log", Set.of(OpenMode.READ));
    assertThat(reader.read(0, sector)).isEqualTo(SECTOR);
    CompletableFuture<Void> first = writeInOrder();

    Background closing = Background.start(reader::close);

    assertThat(closing.waitsIn(VolumeFile.class)).isFalse();
    closing.join();
    CompletableFuture<Void> second = writeInOrder();
    completeWrites();
    assertThat(CompletableFuture.allOf(first, second)).isCompleted();
  }

  @Test
  void closeWaitsForTheWritesOfItsHandleAndRefusesNewOnes() throws Exception {
    CompletableFuture<Void> first = writeInOrder();

    Background closing = Background.start(log::close);

    assertThat(closing.waitsIn(VolumeFile.class)).isTrue();
    assertThat(writeInOrder().exceptionNow()).hasMessageContaining("/log is closed");
    completeWrites();
    closing.join();
    assertThat(first).isCompleted();
  }

  private CompletableFuture<Void> writeInOrder() {
    CompletableFuture<Void> outcome = new CompletableFuture<>();
    log.writeInOrder(
        0,
        sector,
        error -> {
          if (error == null) {
            outcome.complete(null);
          } else {
            outcome.completeExceptionally(error);
          }
        });
    return outcome;
  }

  private void completeWrites() {
    while (!inFlight.isEmpty()) {
      inFlight.remove().run();
    }
  }

  /** Leaves each ordered write in the queue. */
  private record HeldWrites(VolumeDevice inner, Queue<Runnable> queue) implements VolumeDevice {
    @Override
    public long size() {
      return inner.size();
    }

    @Override
    public boolean readOnly() {
      return false;
    }

    @Override
    public void read(long offset, MemorySegment target, IoCallback done) {
      inner.read(offset, target, done);
    }

    @Override
    public void write(long offset, MemorySegment source, IoCallback done) {
      inner.write(offset, source, done);
    }

    @Override
    public boolean ordersWrites() {
      return true;
    }

    @Override
    public void writeInOrder(long offset, MemorySegment source, IoCallback done) {
      queue.add(() -> inner.write(offset, source, done));
    }

    @Override
    public void close() {
      inner.close();
    }
  }
}
