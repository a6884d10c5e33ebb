package io.polarj.pfs.polarswitch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.platform.disk.IoCallback;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.WriterReply;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The contract of a replicated volume, for every access path. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class FencedDeviceContract {
  protected static final int CHUNK_BYTES = 2 << 20;
  private static final AtomicInteger NUMBER = new AtomicInteger();

  protected VolumeCluster cluster;

  /** Returns the access path under test. */
  protected abstract VolumeOpener opener() throws Exception;

  @BeforeAll
  final void startCluster(@TempDir Path directory) throws Exception {
    cluster = new VolumeCluster(directory, VolumeCluster.Transport.IN_PROCESS);
    cluster.startWithNodes(3);
  }

  @AfterAll
  final void stopCluster() {
    cluster.close();
  }

  protected static <T> T await(CompletableFuture<T> future) throws Exception {
    return future.get(60, TimeUnit.SECONDS);
  }

  /** Creates a volume of two chunks. */
  protected final VolumeInfo volume() throws Exception {
    String name = "v" + NUMBER.incrementAndGet();
    return await(cluster.client().createVolume(name, 2 * CHUNK_BYTES, CHUNK_BYTES, 3)).volume();
  }

  protected final long newEpoch(VolumeInfo volume, String owner) throws Exception {
    WriterReply reply = await(cluster.client().acquireWriter(volume.id(), owner, true));
    return reply.epoch();
  }

  protected final FencedDevice open(VolumeInfo volume, long epoch) throws Exception {
    long client = 1_000L + NUMBER.incrementAndGet();
    return await(
        opener().open(new VolumeOpener.Request(volume, epoch, 0, client)).toCompletableFuture());
  }

  protected final FencedDevice writer() throws Exception {
    VolumeInfo volume = volume();
    return open(volume, newEpoch(volume, "writer"));
  }

  protected static void run(Consumer<IoCallback> request) throws Exception {
    CompletableFuture<Void> done = new CompletableFuture<>();
    request.accept(error -> {
      if (error == null) {
        done.complete(null);
      } else {
        done.completeExceptionally(error);
      }
    });
    await(done);
  }

  /** Returns data that differs by page and by seed. */
  protected static MemorySegment bytes(int length, long seed) {
    MemorySegment memory = Arena.ofAuto().allocate(length, 4096);
    Random random = new Random(seed);
    for (int at = 0; at < length; at += 512) {
      memory.set(ValueLayout.JAVA_LONG, at, random.nextLong());
    }
    return memory;
  }

  protected static void write(FencedDevice device, long offset, MemorySegment bytes)
      throws Exception {
    run(done -> device.write(offset, bytes, done));
  }

  protected static void expect(FencedDevice device, long offset, MemorySegment bytes)
      throws Exception {
    MemorySegment read = Arena.ofAuto().allocate(bytes.byteSize(), 4096).fill((byte) 1);
    run(done -> device.read(offset, read, done));
    assertThat(read.mismatch(bytes)).as("first difference at " + offset).isEqualTo(-1);
  }

  private static void refused(Errno errno, Consumer<IoCallback> request) {
    assertThatThrownBy(() -> run(request))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(PfsException.class)
        .satisfies(e -> assertThat(((PfsException) e.getCause()).errno()).isEqualTo(errno));
  }

  @Test
  void requestsOfEverySizeRoundTrip() throws Exception {
    try (FencedDevice device = writer()) {
      assertThat(device.size()).isEqualTo(2 * CHUNK_BYTES);
      assertThat(device.readOnly()).isFalse();
      for (int length : new int[] {4096, 16_384, 1 << 20, (1 << 20) + 4096, 3 << 20}) {
        long offset = CHUNK_BYTES - length / 8192 * 4096L;
        MemorySegment source = bytes(length, length);
        write(device, offset, source);
        expect(device, offset, source);
      }
    }
  }

  @Test
  void concurrentThreadsDoNotInterfere() throws Exception {
    try (FencedDevice device = writer()) {
      List<CompletableFuture<Void>> threads = new ArrayList<>();
      for (int thread = 0; thread < 8; thread++) {
        int own = thread;
        threads.add(
            CompletableFuture.runAsync(() -> work(device, own), task -> new Thread(task).start()));
      }
      for (CompletableFuture<Void> thread : threads) {
        await(thread);
      }
    }
  }

  private static void work(FencedDevice device, int thread) {
    long part = 2L * CHUNK_BYTES / 8;
    Random random = new Random(thread);
    try {
      for (int round = 0; round < 40; round++) {
        int length = (1 + random.nextInt(40)) * 4096;
        long offset = thread * part + random.nextInt((int) (part - length) / 4096 + 1) * 4096L;
        MemorySegment source = bytes(length, thread * 1_000L + round);
        write(device, offset, source);
        expect(device, offset, source);
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void invalidRequestsAreRejected() throws Exception {
    MemorySegment page = bytes(4096, 1);
    FencedDevice device = writer();
    refused(Errno.EINVAL, done -> device.read(2 * CHUNK_BYTES, page, done));
    refused(Errno.EINVAL, done -> device.write(2 * CHUNK_BYTES, page, done));
    assertThatThrownBy(() -> run(done -> device.read(512, page, done)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> run(done -> device.write(0, page.asSlice(0, 100), done)))
        .isInstanceOf(IllegalArgumentException.class);
    device.close();
    refused(Errno.EBADF, done -> device.write(0, page, done));
  }

  @Test
  void readerSeesTheWriterAndTakesItsPlaceUnderAHigherEpoch() throws Exception {
    VolumeInfo volume = volume();
    try (FencedDevice writer = open(volume, newEpoch(volume, "first"));
        FencedDevice reader = open(volume, 0)) {
      MemorySegment first = bytes(16_384, 1);
      MemorySegment second = bytes(16_384, 2);
      write(writer, 0, first);
      expect(reader, 0, first);
      assertThat(reader.readOnly()).isTrue();
      refused(Errno.EROFS, done -> reader.write(0, second, done));
      await(reader.raiseEpoch(newEpoch(volume, "second")));
      assertThat(reader.readOnly()).isFalse();
      write(reader, 0, second);
      refused(Errno.ESTALE, done -> writer.write(0, first, done));
      expect(writer, 0, second);
    }
  }

  @Test
  void growthIsReported() throws Exception {
    VolumeInfo volume = volume();
    try (FencedDevice device = open(volume, newEpoch(volume, "writer"))) {
      CompletableFuture<Long> told = new CompletableFuture<>();
      device.whenGrown(() -> told.complete(device.size()));
      await(cluster.client().growVolume(volume.name(), 3 * CHUNK_BYTES));
      assertThat(await(device.refreshSize())).isEqualTo(3 * CHUNK_BYTES);
      assertThat(await(told)).isEqualTo(3 * CHUNK_BYTES);
      MemorySegment page = bytes(4096, 3);
      write(device, 2 * CHUNK_BYTES, page);
      expect(device, 2 * CHUNK_BYTES, page);
    }
  }

  @Test
  void restoreCountIsUpdatedBeforeTheReadCompletes() throws Exception {
    VolumeInfo volume = volume();
    long epoch = newEpoch(volume, "writer");
    MemorySegment first = bytes(4096, 1);
    MemorySegment second = bytes(4096, 2);
    try (FencedDevice writer = open(volume, epoch);
        FencedDevice reader = open(volume, 0)) {
      write(writer, CHUNK_BYTES, first);
      cluster.operator(operator -> operator.createSnapshot(volume.name(), ""));
      awaitSnapshot(volume);
      write(writer, CHUNK_BYTES, second);
      expect(reader, CHUNK_BYTES, second);
      assertThat(reader.restores()).isZero();
      await(cluster.client().releaseWriter(volume.id(), "writer", epoch));
      cluster.operator(operator -> operator.restoreSnapshot(volume.name(), 1));
      awaitSnapshot(volume);
      MemorySegment read = Arena.ofAuto().allocate(4096, 4096);
      CompletableFuture<Integer> heard = new CompletableFuture<>();
      reader.read(CHUNK_BYTES, read, error -> heard.complete(reader.restores()));
      assertThat(await(heard)).isEqualTo(1);
      assertThat(read.mismatch(first)).isEqualTo(-1);
      refused(Errno.ESTALE, done -> writer.write(0, second, done));
    }
  }

  protected final void awaitSnapshot(VolumeInfo volume) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(60))
        .until(() ->
            cluster
                .operator(operator -> operator.snapshots(volume.name()).getFirst().state())
                .equals("READY"));
  }

  @Test
  void discardedBlocksReadAsZeros() throws Exception {
    try (FencedDevice device = writer()) {
      write(device, 0, bytes(256 << 10, 4));
      run(done -> device.discard(0, 128 << 10, done));
      expect(device, 0, Arena.ofAuto().allocate(128 << 10));
      write(device, 0, bytes(4096, 5));
      expect(device, 0, bytes(4096, 5));
    }
  }
}
