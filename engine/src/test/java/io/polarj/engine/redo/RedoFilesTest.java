package io.polarj.engine.redo;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.fault.FaultyFileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class RedoFilesTest {
  private static final int FILE_KIB = 1536;

  @Test
  void nextFileIsFilledAtFullSpeedBesideAnIdleLog() throws IOException {
    assertThat(fillWritesInKib(0)).containsExactly(1024L, 512L);
  }

  @Test
  void nextFileIsFilledInSmallStepsBesideASlowWriter() throws IOException {
    assertThat(fillWritesInKib(8)).containsExactly(1024L, 128L, 128L, 128L, 128L);
  }

  @Test
  void nextFileIsFilledAtFullSpeedBesideAWriterThatWouldReachIt() throws IOException {
    assertThat(fillWritesInKib(512 << 10)).containsExactly(1024L, 512L);
  }

  @Test
  void aCloseLeavesALongFillToTheNextWriter() throws IOException, InterruptedException {
    int fileBytes = 18 << 20;
    FaultyFileSystem volume = new FaultyFileSystem();
    volume.mkdir(RedoFormat.DIRECTORY);
    RedoFiles first = new RedoFiles(volume, fileBytes, 0);
    Thread closer = new Thread(first::close);
    AtomicLong filledBytes = new AtomicLong();
    volume.observe((path, _, bytes) -> {
      if (path.equals(RedoFormat.spareName(1)) && filledBytes.getAndAdd(bytes.length) == 0) {
        await().atMost(1, MINUTES).until(() -> closer.getState() == Thread.State.WAITING);
      }
    });
    var _ = first.writable(0);
    await().atMost(1, MINUTES).until(() -> filledBytes.get() > 0);
    closer.start();
    closer.join();
    assertThat(RedoFiles.existing(volume)).containsExactly(0L);

    try (RedoFiles next = new RedoFiles(volume, fileBytes, 0)) {
      assertThat(next.writable(1).size()).isEqualTo(fileBytes);
    }
    assertThat(filledBytes).hasValue(fileBytes);
  }

  /** The writes that zero-fill the second file, while the log grows by so much during each. */
  private static List<Long> fillWritesInKib(long redoBytesPerWrite) throws IOException {
    FaultyFileSystem volume = new FaultyFileSystem();
    volume.mkdir(RedoFormat.DIRECTORY);
    List<Long> writes = new ArrayList<>();
    try (RedoFiles files = new RedoFiles(volume, FILE_KIB << 10, 0)) {
      volume.observe((path, _, bytes) -> {
        if (path.equals(RedoFormat.spareName(1))) {
          writes.add((long) bytes.length >> 10);
          files.writing(writes.size() * redoBytesPerWrite);
        }
      });
      var _ = files.writable(1);
    }
    return writes;
  }
}
