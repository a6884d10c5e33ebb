package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.fixture.SerialDevice;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.Status;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commits beside a bulk load on slow disks, in virtual time, where processors cost nothing. */
@NullMarked
final class SharedWritesTest {
  /** PolarSwitch sends such pieces to contended disks, and has up to 128 in flight. */
  private static final int BULK_BYTES = SharedPool.BLOCK;

  private record Result(long p99Millis, long longestMillis, long bulkMebibytesPerSecond) {}

  private static final class Run {
    private static final int SECONDS = 6;
    final SharedPool pool = new SharedPool(64, 256, 256, 256, 256);
    final List<Long> millis = new ArrayList<>();
    int bulkWrites;
    boolean contended;

    Result measure(boolean shared, int bulkInFlight, int... neighbourNodes) {
      ChunkId bulk = pool.create(1, 0, 1, 2, 3);
      ChunkId neighbour = pool.create(2, 0, neighbourNodes);
      pool.share(shared);
      commit(neighbour);
      for (int i = 0; i < bulkInFlight; i++) {
        load(bulk);
      }
      pool.pass(1000);
      millis.clear();
      int before = bulkWrites;
      pool.pass(SECONDS * 1000);
      assertThat(contended).isEqualTo(shared);
      millis.sort(null);
      Result result =
          new Result(
              millis.get(millis.size() * 99 / 100),
              millis.getLast(),
              ((long) (bulkWrites - before) * BULK_BYTES / SECONDS) >> 20);
      System.out.printf("shared %s, %d bulk writes in flight: %s%n", shared, bulkInFlight, result);
      return result;
    }

    private void commit(ChunkId chunk) {
      long begun = pool.loop.clock().nanoTime();
      pool.write(
          chunk,
          0,
          4096,
          reply -> {
            assertThat(reply.status()).isEqualTo(Status.OK);
            contended = reply.contended();
            millis.add((pool.loop.clock().nanoTime() - begun) / SharedPool.MILLI);
            pool.loop.schedule(2 * SharedPool.MILLI, () -> commit(chunk));
          });
    }

    private void load(ChunkId chunk) {
      pool.write(chunk, bulkWrites++ % 2000, BULK_BYTES, _ -> load(chunk));
    }
  }

  /**
   * The disk's time for two batches of the log, each with a full window and 1 MiB of write-back.
   */
  private static final long LIMIT_MILLIS =
      (4 << 20) * SerialDevice.NANOS_PER_BYTE / SharedPool.MILLI;

  @Test
  void commitDoesNotWaitForTheQueueOfABulkLoad() {
    Result unshared = new Run().measure(false, 128, 1, 2, 3);
    Result shared = new Run().measure(true, 128, 1, 2, 3);

    assertThat(unshared.p99Millis()).isGreaterThan(2 * LIMIT_MILLIS);
    assertThat(shared.longestMillis()).isLessThan(LIMIT_MILLIS);
    assertThat(shared.bulkMebibytesPerSecond())
        .isGreaterThan(unshared.bulkMebibytesPerSecond() / 2);
  }

  @Test
  @Tag("nightly")
  void limitHoldsForADeeperQueueAtALeaderThatDoesNotStoreTheNeighbour() {
    assertThat(new Run().measure(true, 512, 4, 2, 3).longestMillis()).isLessThan(LIMIT_MILLIS);
  }
}
