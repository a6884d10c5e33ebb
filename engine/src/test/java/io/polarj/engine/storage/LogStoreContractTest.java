package io.polarj.engine.storage;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.replay.DurableRedo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What the engine expects of every {@link LogStore}. */
@ParameterizedClass
@EnumSource(TestStorage.Mode.class)
@Tag("slow")
class LogStoreContractTest {
  private final TestStorage storage;
  private final Checkpoint checkpoint;
  private final Random random = new Random(1);

  LogStoreContractTest(TestStorage.Mode mode) throws IOException {
    storage = mode.create();
    KernelFormat.format(storage.writer(), KernelSettings.small(), 1, 2);
    checkpoint = CheckpointFile.read(storage.volume());
  }

  @AfterEach
  void close() {
    storage.close();
  }

  /** A writer, with every group of its log. */
  private final class Writer implements AutoCloseable {
    final List<RedoGroup> groups = new ArrayList<>();
    final LogAppender appender;
    final LogWriter log;

    Writer(long epoch, long fromLsn) throws IOException {
      appender = storage.writer().log(checkpoint).recover(fromLsn, groups::add).append(epoch);
      log = new LogWriter(appender, 4 << 20);
    }

    long write(int length) {
      byte[] group = new byte[length];
      random.nextBytes(group);
      ByteBuffer.wrap(group)
          .order(ByteOrder.LITTLE_ENDIAN)
          .position(RedoFormat.GROUP_HEADER)
          .putInt(RedoFormat.LOGICAL_SECTION)
          .putInt(length - RedoFormat.GROUP_HEADER - RedoFormat.SECTION_HEADER)
          .putInt(LogicalType.FOREIGN.code());
      RedoGroup.seal(group, length);
      long position = log.reserve(length);
      groups.add(new RedoGroup(RedoFormat.lsn(position), RedoFormat.lsn(position + length), group));
      log.publish(position, group, length);
      return groups.getLast().endLsn();
    }

    long writeSome() {
      return write(8 * (3 + random.nextInt(random.nextInt(20) == 0 ? 20_000 : 100)));
    }

    @Override
    public void close() {
      log.fail(new IllegalStateException("stopped"));
      log.close();
      appender.close();
    }
  }

  private static List<String> digests(List<RedoGroup> groups) {
    return groups.stream()
        .map(
            group -> group.startLsn() + "-" + group.endLsn() + ":" + Arrays.hashCode(group.bytes()))
        .toList();
  }

  @Test
  void recoveryFindsEveryDurableGroupAndOnlyWholeWrittenOnes() throws IOException {
    List<RedoGroup> written = List.of();
    long durableLsn = 0;
    for (int epoch = 1; epoch <= 8; epoch++) {
      try (Writer writer = new Writer(epoch, checkpoint.lsn())) {
        assertThat(writer.log.durableLsn()).isGreaterThanOrEqualTo(durableLsn);
        assertThat(digests(writer.groups))
            .isEqualTo(digests(written.subList(0, writer.groups.size())));
        storage.failAfter(1 + random.nextInt(60));
        assertThatThrownBy(
                () -> {
                  for (int i = 0; i < 1000; i++) {
                    writer.writeSome();
                    writer.log.waitDurable(writer.writeSome());
                  }
                })
            .isInstanceOf(EngineException.StorageFailure.class);
        written = writer.groups;
        durableLsn = writer.log.durableLsn();
        long reported = durableLsn;
        durableLsn =
            written.stream()
                .mapToLong(RedoGroup::endLsn)
                .filter(lsn -> lsn <= reported)
                .max()
                .orElse(0);
      }
      storage.restart(random);
    }
  }

  @Test
  void aCursorReadsFromAnyGroupUpToAnyLimit() throws IOException {
    try (Writer writer = new Writer(1, checkpoint.lsn())) {
      writer.write(RedoFormat.MAX_GROUP_BYTES);
      for (int i = 0; i < 1500; i++) {
        writer.writeSome();
      }
      writer.log.waitDurable(writer.write(RedoFormat.MAX_GROUP_BYTES));
      for (int first : new int[] {0, 1, 700, 1501}) {
        List<RedoGroup> expected = writer.groups.subList(first, writer.groups.size());
        List<RedoGroup> read = new ArrayList<>();
        try (RedoCursor cursor =
            storage.reader().log(checkpoint).read(expected.getFirst().startLsn())) {
          assertThat(cursor.nextBelowDurable(expected.getFirst().endLsn() - 8)).isNull();
          assertThat(DurableRedo.read(cursor, writer.log.durableLsn(), Long.MAX_VALUE, read::add))
              .isTrue();
          assertThat(cursor.nextBelowDurable(writer.log.durableLsn())).isNull();
        }
        assertThat(digests(read)).isEqualTo(digests(expected));
      }
    }
  }

  @Test
  void aScanSeesEveryAcknowledgedGroupAndLeavesTheWriterAlone() throws IOException {
    LogStore reader = storage.reader().log(checkpoint);
    try (Writer writer = new Writer(1, checkpoint.lsn())) {
      List<RedoGroup> scanned = new ArrayList<>();
      long lsn = checkpoint.lsn();
      for (int i = 0; i < 30; i++) {
        writer.log.waitDurable(writer.writeSome());
        lsn = reader.scan(lsn, scanned::add);
        assertThat(digests(scanned)).isEqualTo(digests(writer.groups));
      }
    }
  }

  @Test
  void concurrentCommitsAllBecomeDurable() throws IOException {
    try (Writer writer = new Writer(1, checkpoint.lsn())) {
      AtomicLong announced = new AtomicLong();
      writer.log.addListener(lsn -> announced.accumulateAndGet(lsn, Math::max));
      byte[] group = new byte[64];
      RedoGroup.seal(group, group.length);
      Runnable commits =
          () -> {
            for (int i = 0; i < 300; i++) {
              long position = writer.log.reserve(group.length);
              writer.log.publish(position, group, group.length);
              writer.log.waitDurable(RedoFormat.lsn(position + group.length));
            }
          };
      try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
        IntStream.range(0, 8)
            .mapToObj(_ -> CompletableFuture.runAsync(commits, threads))
            .toList()
            .forEach(CompletableFuture::join);
      }
      await().atMost(1, MINUTES).until(() -> announced.get() == RedoFormat.lsn(8 * 300 * 64));
    }
  }

  @Test
  void releasedRedoIsRefusedAndTheCheckpointsStays() throws IOException {
    try (Kernel kernel =
        Kernel.open(
            storage.writer(),
            KernelSettings.small(),
            Kernel.Environment.STANDALONE,
            WarmStart.cold())) {
      kernel.start();
      while (kernel.redo().newestLsn() < 2 * LogCluster.RING_BYTES) {
        kernel.throttle().awaitSpaceToBegin();
        Mtr mtr = kernel.begin();
        mtr.logical(LogicalType.FOREIGN, new byte[100_000]);
        kernel.redo().waitDurable(mtr.commit());
      }
      long checkpointLsn = kernel.flushAndCheckpoint();
      LogStore log = storage.reader().log(checkpoint);
      assertThat(log.retains(checkpoint.lsn())).isFalse();
      assertThat(log.retains(checkpointLsn)).isTrue();
      try (RedoCursor cursor = log.read(checkpoint.lsn())) {
        assertThatThrownBy(() -> cursor.nextBelowDurable(checkpointLsn))
            .isInstanceOf(EngineException.Corruption.class);
      }
    }
  }
}
