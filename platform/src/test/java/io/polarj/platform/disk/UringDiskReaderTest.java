package io.polarj.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class UringDiskReaderTest {
  private static final int SECTOR = BlockDevice.ALIGNMENT;
  private static final int SECTORS = 64;
  private static final Duration PATIENT = Duration.ofMinutes(5);

  private Path disk = Path.of("");

  @BeforeEach
  void createDisk(@TempDir Path directory) throws IOException {
    try {
      RingMemory.forAnyThread().close();
    } catch (IOException e) {
      abort("no io_uring here: " + e.getMessage());
    }
    disk = directory.resolve("disk");
    fill(0);
    assumeTrue(FileAccess.probe(disk) == FileAccess.DIRECT, "no direct I/O here");
  }

  /** Every byte of a sector is its number plus {@code base}. */
  private void fill(int base) throws IOException {
    byte[] bytes = new byte[SECTORS * SECTOR];
    for (int sector = 0; sector < SECTORS; sector++) {
      Arrays.fill(bytes, sector * SECTOR, (sector + 1) * SECTOR, (byte) (base + sector));
    }
    Files.write(disk, bytes);
  }

  private static boolean read(DiskReader reader, int sector, int expected) {
    byte[] bytes = new byte[SECTOR];
    boolean read = reader.read((long) sector * SECTOR, MemorySegment.ofArray(bytes));
    assertThat(bytes).containsOnly(read ? expected : 0);
    return read;
  }

  @Test
  void threadsShareTheRings() throws Exception {
    try (DiskReader reader = new UringDiskReader(disk, PATIENT);
        ExecutorService threads = Executors.newFixedThreadPool(8)) {
      List<Callable<Boolean>> reads =
          IntStream.range(0, 500)
              .<Callable<Boolean>>mapToObj(i -> () -> read(reader, i % SECTORS, i % SECTORS))
              .toList();
      for (Future<Boolean> read : threads.invokeAll(reads)) {
        assertThat(read.get()).isTrue();
      }
    }
  }

  @Test
  void missingFileIsNotReadAndItsReplacementIs() throws IOException {
    try (DiskReader reader = new UringDiskReader(disk, PATIENT)) {
      assertThat(read(reader, 1, 1)).isTrue();
      assertThat(read(reader, SECTORS, 0)).as("beyond the end").isFalse();
      Files.delete(disk);
      assertThat(read(reader, 1, 0)).isFalse();
      fill(10);
      assertThat(read(reader, 1, 11)).isTrue();
    }
  }

  /** A hole is read within the system call, so it meets any deadline that a real read misses. */
  @Test
  void overdueReadNeitherAnswersALaterOneNorStopsTheReader() throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.setLength(1 << 20);
    }
    try (DiskReader reader = new UringDiskReader(disk, Duration.ZERO)) {
      for (int sector = 1; sector < SECTORS; sector++) {
        var _ = read(reader, sector, sector);
        await()
            .pollInSameThread()
            .pollInterval(Duration.ofMillis(1))
            .atMost(PATIENT)
            .until(() -> read(reader, 2 * SECTORS, 0));
      }
    }
  }

  @Test
  void closedReaderReadsNothing() {
    DiskReader reader = new UringDiskReader(disk, PATIENT);
    assertThat(read(reader, 1, 1)).isTrue();
    reader.close();
    assertThat(read(reader, 1, 0)).isFalse();
  }
}
